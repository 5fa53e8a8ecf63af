package coffer.node.index.row;

import coffer.store.replication.ReplicationState;
import java.time.Instant;
import java.util.Optional;

/**
 * The row of an older version or of a delete marker.
 *
 * <p>Encoded: flag object, then the object's row (bytes) or, for a marker, order and random (8
 * bytes each), flag null, made at, and the state of its replication (string) if it has one.
 *
 * @param object empty for a delete marker
 * @param replication of the marker, or as in the object's headers
 */
public record VersionRow(
    ObjectVersion version, Instant made, Optional<ObjectRow> object, ReplicationState replication) {
  private static final int VERSION = 1;

  /**
   * Creates the row of an object that becomes an older version; it may date from before versioning.
   */
  public static VersionRow of(ObjectRow object) {
    var version = object.versionOrNull();
    return new VersionRow(
        version,
        object.info().lastModified(),
        Optional.of(object.withVersion(version)),
        ReplicationState.of(object.info()));
  }

  /** Creates a delete marker. */
  public static VersionRow marker(ObjectVersion version, Instant made) {
    return new VersionRow(version, made, Optional.empty(), ReplicationState.NONE);
  }

  /** A copy with another state of replication. */
  public VersionRow with(ReplicationState state) {
    return new VersionRow(version, made, object.map(row -> row.with(state)), state);
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, 512).flag(object.isPresent());
    object.ifPresentOrElse(
        row -> writer.bytes(row.encode()),
        () -> {
          ObjectRow.version(writer, version);
          writer.instant(made);
          if (!replication.equals(ReplicationState.NONE)) {
            writer.string(replication.text());
          }
        });
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static VersionRow decode(String key, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var decoded =
        reader.flag()
            ? of(ObjectRow.decode(key, reader.bytes()))
            : marker(ObjectRow.version(reader), reader.instant())
                .with(
                    reader.hasMore()
                        ? new ReplicationState(reader.string())
                        : ReplicationState.NONE);
    reader.end();
    return decoded;
  }
}
