package coffer.store.object;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What an imported version or delete marker keeps of its life in another store. It travels to the
 * index among the headers of the write, as locks and tags do; the stored version keeps only {@link
 * #SOURCE_VERSION}.
 *
 * @param position 32 hex digits: the version's id. The first 16 order the versions of a key
 * @param isNull whether the API calls the version {@code null}, and not by its position
 * @param etag without quotes; empty for a delete marker
 * @param sourceVersion its id in the other store
 * @param replica whether replication has sent it; absent means false
 */
public record Provenance(
    String position,
    boolean isNull,
    Instant lastModified,
    String etag,
    String sourceVersion,
    Optional<Boolean> replica) {
  /** The header of a version that was imported: its id in the other store. */
  public static final String SOURCE_VERSION = "x-coffer-source-version-id";

  private static final String HEADER = "x-coffer-import";

  /** That of a version that is no replica. */
  public Provenance(
      String position, boolean isNull, Instant lastModified, String etag, String sourceVersion) {
    this(position, isNull, lastModified, etag, sourceVersion, Optional.empty());
  }

  /** The same for a version that replication has sent. */
  public Provenance asReplica() {
    return new Provenance(position, isNull, lastModified, etag, sourceVersion, Optional.of(true));
  }

  /** Whether replication has sent the version, and no import. */
  public boolean replicated() {
    return replica.orElse(false);
  }

  /** The version's id in the API. */
  public String versionId() {
    return isNull ? "null" : position;
  }

  /** That of a write or an upload with these headers; empty unless it imports. */
  public static Optional<Provenance> of(Map<String, String> headers) {
    var text = headers.get(HEADER);
    if (text == null) {
      return Optional.empty();
    }
    var fields = text.split(" ", -1);
    return Optional.of(
        new Provenance(
            fields[0],
            Boolean.parseBoolean(fields[1]),
            Instant.parse(fields[2]),
            fields[3],
            fields[4],
            Optional.of(true).filter(replica -> fields.length > 5)));
  }

  /** The headers of a write that imports. No field may contain a space. */
  public Map<String, String> in(Map<String, String> headers) {
    var all = new LinkedHashMap<>(headers);
    all.put(
        HEADER,
        String.join(" ", position, "" + isNull, lastModified.toString(), etag, sourceVersion)
            + (replicated() ? " replica" : ""));
    return all;
  }

  /** The metadata of the stored version, from that which an ordinary write would store. */
  public ObjectInfo appliedTo(ObjectInfo written) {
    var headers = new LinkedHashMap<>(written.headers());
    headers.remove(HEADER);
    headers.put(SOURCE_VERSION, sourceVersion);
    return new ObjectInfo(
        written.key(),
        written.size(),
        etag,
        lastModified,
        headers,
        written.encryption(),
        written.checksum(),
        written.versionId(),
        written.parts());
  }
}
