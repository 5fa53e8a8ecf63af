package coffer.node.index;

import coffer.kms.key.KeyStates;
import coffer.node.index.database.SavedRows;
import coffer.node.index.record.Extent;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An object, an older version or a delete marker in a backup. Not authenticated yet. */
public final class SavedVersion {
  private final SavedRows rows;
  private final StoredValues values;
  private final Bucket bucket;
  private final byte[] rowKey;
  private final byte[] stored;
  private final String key;
  private final VersionRow row;

  /**
   * Empty if the row was changed on a disk, so that it cannot be decrypted.
   *
   * @param rowKey of an object's or a version's row
   */
  static Optional<SavedVersion> of(
      SavedRows rows, StoredValues values, Bucket bucket, byte[] rowKey, byte[] stored) {
    return values
        .readable(rowKey, stored)
        .map(value -> new SavedVersion(rows, values, bucket, rowKey, stored, value));
  }

  private SavedVersion(
      SavedRows rows,
      StoredValues values,
      Bucket bucket,
      byte[] rowKey,
      byte[] stored,
      byte[] value) {
    this.values = values;
    this.rows = rows;
    this.bucket = bucket;
    this.rowKey = rowKey;
    this.stored = stored;
    key = keyIn(rowKey);
    row = isCurrent() ? VersionRow.of(ObjectRow.decode(key, value)) : VersionRow.decode(key, value);
  }

  /** The object key in the key of an object's or a version's row. */
  static String keyIn(byte[] rowKey) {
    return new String(
        rowKey[0] == RowKeys.OBJECT ? RowKeys.objectName(rowKey) : RowKeys.versionName(rowKey),
        StandardCharsets.UTF_8);
  }

  public SavedName name() {
    return new SavedName(
        bucket.name(), key, bucket.versioning().map(on -> row.version().id()), Optional.empty());
  }

  /** Whether it is the object that its key has. */
  public boolean isCurrent() {
    return rowKey[0] == RowKeys.OBJECT;
  }

  public boolean isMarker() {
    return row.object().isEmpty();
  }

  /** The ARN of the KMS key that it needs, or "" for Coffer's own key; empty with SSE-C. */
  public Optional<String> keyArn() {
    return row.object()
        .map(object -> object.info().encryption())
        .filter(encryption -> encryption.customerKeySeal().isEmpty())
        .map(encryption -> encryption.kmsKeyArn().orElse(""));
  }

  /** The ARNs of further keys that it needs, if it was saved while it moved to another key. */
  public List<String> partKeyArns() {
    return row.object().map(object -> PartKeys.of(object.info().headers())).orElse(List.of());
  }

  /** The ID of the material of {@link #keyArn} that it was written under; "" with SSE-C. */
  public String materialId() {
    return row.object().flatMap(ObjectRow::sealedKey).flatMap(KeyStates::materialId).orElse("");
  }

  /** The ids of the blobs that it consists of. */
  public List<String> blobs() throws IOException {
    var blobs = new ArrayList<String>();
    forEachExtent(
        (extent, value) ->
            values
                .readable(extent, value)
                .flatMap(ExtentCodec::blobOf)
                .map(Extent.Blob::blobId)
                .ifPresent(blobs::add));
    return blobs;
  }

  void forEachExtent(SavedRows.Visitor visitor) throws IOException {
    if (extents() == 1) {
      var object = row.object().orElseThrow();
      var extent = RowKeys.extent(bucket.id(), object.group(), object.lastNumber());
      var found = rows.get(extent);
      if (found.isPresent()) {
        visitor.row(extent, found.get());
      }
    } else if (extents() > 1) {
      rows.forEach(RowKeys.extents(bucket.id(), row.object().orElseThrow().group()), visitor);
    }
  }

  int extents() {
    return row.object().map(ObjectRow::extents).orElse(0);
  }

  VersionRow row() {
    return row;
  }

  byte[] rowKey() {
    return rowKey;
  }

  byte[] stored() {
    return stored;
  }
}
