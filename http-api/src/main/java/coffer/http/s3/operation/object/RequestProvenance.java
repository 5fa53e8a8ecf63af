package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.Query;
import coffer.store.bucket.Bucket;
import coffer.store.object.ImportSource;
import coffer.store.object.Provenance;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The id, time and ETag that a request with {@code ?import} gives its version. */
public final class RequestProvenance {
  public static final String ACTION = "s3:ImportObject";

  static final String REPLICATE_OBJECT = "s3:ReplicateObject";

  private static final String SUBRESOURCE = "import";
  private static final String POSITION = "position";
  private static final String SOURCE = "source";
  private static final String LAST_MODIFIED = "last-modified";

  /** What signatures allow between two clocks. A later version would stay above all new writes. */
  private static final Duration SKEW = Duration.ofMinutes(15);

  private static final int ORDER_BITS_BELOW_MILLIS = 16;
  private static final Pattern HEX = Pattern.compile("[0-9a-f]{32}");
  private static final Pattern ETAG = Pattern.compile("[!#-~]{1,128}");
  private static final Pattern SOURCE_VERSION = Pattern.compile("[!-~]{1,1024}");

  private RequestProvenance() {}

  public static boolean isIn(S3Call call) {
    return call.request().query().has(SUBRESOURCE);
  }

  /**
   * Returns the headers to store with a new object or upload: {@code kept}, and the provenance if
   * the request imports. Fails with AccessDenied and InvalidArgument.
   */
  public static Map<String, String> add(
      Access access,
      S3Call call,
      Bucket bucket,
      String key,
      Clock clock,
      Map<String, String> kept) {
    if (!isIn(call)) {
      return kept;
    }
    access.on(call, bucket).requireWrite(ACTION, key);
    var version = marked(access, call, bucket, key, REPLICATE_OBJECT, ofObject(call, clock));
    var headers = new LinkedHashMap<>(version.in(kept));
    revision(call).ifPresent(revision -> headers.put(Revision.HEADER, revision.toString()));
    var query = call.request().query();
    if (query.has(SOURCE)) {
      var name = text(query, SOURCE, ImportSource.NAME, "1 to 256 letters, digits and ._:-");
      headers.put(ImportSource.HEADER, ImportSource.header(name, kept));
    }
    return headers;
  }

  static Optional<Long> revision(S3Call call) {
    return call.request()
        .headers()
        .first(Revision.HEADER)
        .map(text -> NumberParameters.atLeastZero(Revision.HEADER, text));
  }

  static Provenance ofObject(S3Call call, Clock clock) {
    var query = call.request().query();
    var etag = text(query, "etag", ETAG, "1 to 128 visible ASCII characters without quotes");
    return parse(query, etag, clock);
  }

  /** Makes the version a replica if the request says so, which takes a further permission. */
  static Provenance marked(
      Access access, S3Call call, Bucket bucket, String key, String action, Provenance version) {
    var status = call.request().headers().first(ReplicationStatus.HEADER);
    if (status.isEmpty()) {
      return version;
    }
    if (!status.get().equals(ReplicationStatus.REPLICA.name())) {
      throw NumberParameters.invalid(
          ReplicationStatus.HEADER, status.get(), "An imported version can only be a REPLICA.");
    }
    access.on(call, bucket).requireWrite(action, key);
    if (bucket.versioning().isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Destination bucket must have versioning enabled.");
    }
    return version.asReplica();
  }

  /** Why a write with these headers must not replace a version; empty unless it imports. */
  public static Optional<String> deletionDenial(
      Access access, S3Call call, Bucket bucket, String key, Map<String, String> headers) {
    return Provenance.of(headers)
        .flatMap(version -> access.on(call, bucket).denials().ofDeletion(key, version.versionId()));
  }

  /** Fails with AccessDenied if an upload imports, and the caller may not. */
  public static void authorize(
      Access access, S3Call call, Bucket bucket, String key, Map<String, String> ofUpload) {
    if (Provenance.of(ofUpload).isPresent()) {
      access.on(call, bucket).requireWrite(ACTION, key);
    }
  }

  static Provenance parse(Query query, String etag, Clock clock) {
    var position = text(query, POSITION, HEX, "32 hex digits in lower case");
    var source = text(query, "source-version-id", SOURCE_VERSION, "visible ASCII characters");
    var latest = clock.instant().plus(SKEW);
    long order = HexFormat.fromHexDigitsToLong(position, 0, 16);
    if (order <= 0 || order >> ORDER_BITS_BELOW_MILLIS > latest.toEpochMilli()) {
      throw NumberParameters.invalid(
          POSITION, position, "The position must be that of a time between 1970 and now.");
    }
    return new Provenance(
        position, source.equals(VersionIds.NULL), time(query, latest), etag, source);
  }

  private static Instant time(Query query, Instant latest) {
    var text = query.first(LAST_MODIFIED).orElse("");
    try {
      var time = Instant.parse(text).truncatedTo(ChronoUnit.MILLIS);
      if (!time.isBefore(Instant.EPOCH) && !time.isAfter(latest)) {
        return time;
      }
    } catch (DateTimeException unreadable) {
      // Refused below.
    }
    throw NumberParameters.invalid(
        LAST_MODIFIED, text, "last-modified must be a time in ISO 8601 between 1970 and now.");
  }

  private static String text(Query query, String name, Pattern form, String expected) {
    var text = query.first(name).orElse("");
    if (!form.matcher(text).matches()) {
      throw NumberParameters.invalid(name, text, name + " must be " + expected + ".");
    }
    return text;
  }
}
