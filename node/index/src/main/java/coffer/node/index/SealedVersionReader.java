package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the rows of a bucket as {@link SealedVersion}s. A damaged row makes it throw. */
record SealedVersionReader(String bucketId) {
  /** The key prefixes of the rows that {@link #read} takes. */
  List<byte[]> prefixes() {
    return List.of(
        RowKeys.uploads(bucketId), RowKeys.objects(bucketId), RowKeys.versions(bucketId));
  }

  /** Returns nothing for a delete marker. */
  Optional<SealedVersion> read(IndexView view, byte[] rowKey, byte[] row) {
    if (rowKey[0] == RowKeys.UPLOAD) {
      return Optional.of(upload(view, RowKeys.uploadName(rowKey), row));
    }
    var object =
        rowKey[0] == RowKeys.OBJECT
            ? Optional.of(ObjectRow.decode(text(RowKeys.objectName(rowKey)), row))
            : VersionRow.decode(text(RowKeys.versionName(rowKey)), row).object();
    return object.map(present -> version(view, present));
  }

  private SealedVersion upload(IndexView view, RowKeys.UploadName name, byte[] row) {
    var key = text(name.key());
    var record = UploadCodec.decode(key, name.uploadId(), row);
    var parts = new Extents(Optional.of(record.sealedKey()));
    view.forEach(
        RowKeys.extents(bucketId, RowKeys.uploadGroup(key, name.uploadId())),
        (_, part) -> parts.add(part));
    return new SealedVersion(
        key, name.uploadId(), true, parts.bytes, record.upload().encryption(), parts.sealedKeys);
  }

  private SealedVersion version(IndexView view, ObjectRow object) {
    var extents = new Extents(object.sealedKey());
    object.forEachExtent(view, bucketId, (_, extent) -> extents.add(extent));
    var info = object.info();
    return new SealedVersion(
        info.key(),
        object.versionOrNull().id(),
        false,
        info.size(),
        info.encryption(),
        extents.sealedKeys);
  }

  private static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  /** Sums up the extents of one object or upload, without keeping their inline ciphertext. */
  private static final class Extents {
    private final Optional<SealedKey> shared;
    private final List<SealedKey> sealedKeys = new ArrayList<>();
    private long bytes;

    Extents(Optional<SealedKey> shared) {
      this.shared = shared;
      shared.ifPresent(sealedKeys::add);
    }

    void add(byte[] row) {
      var extent = ExtentCodec.decode(row, shared);
      bytes += extent.plainLength();
      if (sealedKeys.isEmpty()
          || !Arrays.equals(sealedKeys.getLast().blob(), extent.sealedKey().blob())) {
        sealedKeys.add(extent.sealedKey());
      }
    }
  }
}
