package coffer.node.index.row;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.Revision;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The row of an object. Its extents have rows of their own, so that a listing reads no inline
 * bytes, an append writes one extent, completing an upload moves no parts, and a rename moves only
 * this row.
 *
 * <p>Encoded: size, ETag, last modified, headers, encryption, optional checksum; then group (16
 * bytes), number of extents, greatest part number, flag parted, optional sealed key; in a bucket
 * that has had versioning then order, random (8 bytes each) and flag null. The key is in the row's
 * key.
 *
 * @param info without its parts
 * @param group of the extents, 32 hex digits
 * @param lastNumber the greatest part number
 * @param parted whether the API reports parts
 * @param sealedKey shared by all extents without one of their own
 * @param version empty if written before the bucket ever had versioning
 */
public record ObjectRow(
    ObjectInfo info,
    String group,
    int extents,
    int lastNumber,
    boolean parted,
    Optional<SealedKey> sealedKey,
    Optional<ObjectVersion> version) {

  /**
   * The header of an upload's row that identifies the object to be replaced. Earlier releases copy
   * it to the completed object, where it is ignored.
   */
  public static final String REPLACED = "x-coffer-replaced";

  static final int VERSION = 1;

  /** The group of an object without extents. */
  static final String NO_GROUP = "0".repeat(32);

  /** The row of a new object, whose extent group is named by its first stream. */
  public static ObjectRow of(ObjectRecord record) {
    var extents = record.extents();
    return new ObjectRow(
        record.info(),
        extents.isEmpty() ? NO_GROUP : extents.getFirst().streamId(),
        extents.size(),
        extents.isEmpty() ? 0 : extents.getLast().partNumber(),
        !record.info().parts().isEmpty() || extents.size() > 1,
        extents.isEmpty() ? Optional.empty() : Optional.of(extents.getFirst().sealedKey()),
        record.info().versionId().map(ObjectVersion::of));
  }

  static void version(RowWriter writer, ObjectVersion version) {
    writer.long64(version.order()).long64(version.tail()).flag(version.isNull());
  }

  static ObjectVersion version(RowReader reader) {
    return new ObjectVersion(reader.long64(), reader.long64(), reader.flag());
  }

  /**
   * Visits keys and values of the extents, and returns their number. A seek reads a block in each
   * level of the database, whereas filters lead a point lookup to the only one.
   */
  public int forEachExtent(IndexView view, String bucketId, BiConsumer<byte[], byte[]> visitor) {
    if (extents == 1) {
      var key = RowKeys.extent(bucketId, group, lastNumber);
      var found = view.get(key);
      found.ifPresent(extent -> visitor.accept(key, extent));
      return found.isPresent() ? 1 : 0;
    }
    return extents == 0 ? 0 : view.forEach(RowKeys.extents(bucketId, group), visitor);
  }

  /** A random number derived from the group's name, unique to the write. */
  public long tail() {
    return HexFormat.fromHexDigitsToLong(group, 16, 32);
  }

  /** A copy with a changed header, or without it when {@code value} is empty. */
  public ObjectRow withHeader(String name, String value) {
    var headers = new LinkedHashMap<>(info.headers());
    headers.remove(name);
    if (!value.isEmpty()) {
      headers.put(name, value);
    }
    return withHeaders(headers);
  }

  /** A copy with another state of replication. */
  public ObjectRow with(ReplicationState state) {
    return withHeader(ReplicationState.HEADER, state.text());
  }

  public ObjectRow withRevision(long revision) {
    return withHeader(Revision.HEADER, revision == 0 ? "" : Long.toString(revision));
  }

  /** A copy with different headers. */
  public ObjectRow withHeaders(Map<String, String> headers) {
    return withInfo(info.withHeaders(headers));
  }

  /** A copy with different metadata. */
  public ObjectRow withInfo(ObjectInfo changed) {
    return new ObjectRow(changed, group, extents, lastNumber, parted, sealedKey, version);
  }

  /** A copy whose extents are under another sealed key. */
  public ObjectRow under(ObjectEncryption encryption, SealedKey changed) {
    var reencrypted =
        new ObjectInfo(
            info.key(),
            info.size(),
            info.etag(),
            info.lastModified(),
            info.headers(),
            encryption,
            info.checksum(),
            info.versionId(),
            info.parts());
    return new ObjectRow(
        reencrypted, group, extents, lastNumber, parted, Optional.of(changed), version);
  }

  /** A copy as another version. */
  public ObjectRow withVersion(ObjectVersion changed) {
    return new ObjectRow(
        info.withVersionId(idOf(Optional.of(changed))),
        group,
        extents,
        lastNumber,
        parted,
        sealedKey,
        Optional.of(changed));
  }

  private static Optional<String> idOf(Optional<ObjectVersion> version) {
    return version.filter(present -> !present.isNull()).map(ObjectVersion::id);
  }

  /**
   * The object's version; for one written before versioning, {@code null} with an order from its
   * time.
   */
  public ObjectVersion versionOrNull() {
    return version.orElseGet(
        () -> new ObjectVersion(ObjectVersion.orderAt(info.lastModified()), 0, true));
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, 512);
    writer.number(info.size()).string(info.etag()).instant(info.lastModified());
    writer.strings(NamedChecksums.withChecksum(info.headers(), info.checksum()));
    SharedCodecs.encryption(writer, info.encryption());
    writer.optional(
        info.checksum().filter(checksum -> SharedCodecs.hasCode(checksum.algorithm())),
        checksum -> SharedCodecs.checksum(writer, checksum));
    writer.id(group).number(extents).number(lastNumber).flag(parted);
    writer.optional(sealedKey, key -> SharedCodecs.sealedKey(writer, key));
    version.ifPresent(present -> version(writer, present));
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static ObjectRow decode(String key, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var info = info(key, reader);
    var group = reader.id();
    var extents = reader.count();
    var lastNumber = reader.count();
    var parted = reader.flag();
    var sealedKey = reader.optional(() -> SharedCodecs.sealedKey(reader));
    var version = reader.hasMore() ? Optional.of(version(reader)) : Optional.<ObjectVersion>empty();
    reader.end();
    return new ObjectRow(
        info.withVersionId(idOf(version)), group, extents, lastNumber, parted, sealedKey, version);
  }

  /** Decodes only the metadata that listings need, without the version. */
  public static ObjectInfo decodeInfo(String key, byte[] row) {
    return info(key, new RowReader(row, VERSION));
  }

  private static ObjectInfo info(String key, RowReader reader) {
    var size = reader.number();
    var etag = reader.string();
    var lastModified = reader.instant();
    var headers = reader.strings();
    var encryption = SharedCodecs.encryption(reader);
    headers.remove(REPLACED);
    var named = NamedChecksums.take(headers).filter(checksum -> !checksum.value().isEmpty());
    var checksum = reader.optional(() -> SharedCodecs.checksum(reader)).or(() -> named);
    return new ObjectInfo(key, size, etag, lastModified, headers, encryption, checksum, List.of());
  }

  /** Combines the row with its extents. */
  public ObjectRecord record(List<Extent> all) {
    var parts = parted ? all.stream().map(Extent::asPart).toList() : List.<ObjectInfo.PartInfo>of();
    return new ObjectRecord(
        new ObjectInfo(
            info.key(),
            info.size(),
            info.etag(),
            info.lastModified(),
            info.headers(),
            info.encryption(),
            info.checksum(),
            info.versionId(),
            parts),
        all);
  }
}
