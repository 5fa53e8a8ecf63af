package coffer.http.s3.accesspoint;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.accesspoint.AccessPointNames.Owned;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Request.Via;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.DecodedRows;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RingQuota;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of access points in the key ring, which each node has in memory. Rows:
 *
 * <pre>
 * access-point/ACCOUNT/NAME   {@link AccessPoint}
 * access-point-alias/ALIAS    {@link Owned}
 * </pre>
 */
public final class AccessPoints {
  /** Maximum number of access points of an account. */
  public static final int OF_ACCOUNT_MAX = 10_000;

  private static final String POINTS = "access-point/";
  private static final String ALIASES = "access-point-alias/";
  private static final int CONFLICTS_MAX = 10;

  private final KeyRing ring;
  private final RingQuota quota;

  private final PrincipalBinding binding;
  private final RowCodec<AccessPoint> codec = new RowCodec<>(AccessPoint.class);
  private final RowCodec<Owned> aliasCodec = new RowCodec<>(Owned.class);
  private final DecodedRows<AccessPoint> decoded = new DecodedRows<>(codec);

  public AccessPoints(KeyRing ring) {
    this(ring, new PrincipalBinding(ring));
  }

  /** Access points with the given binding for the principals of policies. */
  public AccessPoints(KeyRing ring, PrincipalBinding binding) {
    this.binding = binding;
    this.ring = ring;
    this.quota = new RingQuota(ring, why -> new S3Exception(S3Error.TooManyAccessPoints, why));
  }

  /** Binds the principals of resource policies, by the same key ring. */
  public PrincipalBinding binding() {
    return binding;
  }

  public Optional<AccessPoint> find(String account, String name) {
    return stored(account, name).map(Stored::value);
  }

  private Optional<Stored<AccessPoint>> stored(String account, String name) {
    return ring.read(row(account, name)).map(decoded::of);
  }

  private static String row(String account, String name) {
    return POINTS + account + "/" + name;
  }

  /** Finds an access point by its ARN. */
  public Optional<AccessPoint> ofArn(String arn) {
    return AccessPointNames.ofArn(arn)
        .flatMap(owned -> find(owned.account(), owned.name()))
        .filter(point -> point.arn().equals(arn));
  }

  /** Finds an access point by the name that stands in place of a bucket's. */
  public Optional<AccessPoint> ofAlias(String alias) {
    return ring.read(ALIASES + alias)
        .map(row -> aliasCodec.decode(row.value()))
        .flatMap(owned -> find(owned.account(), owned.name()));
  }

  /** The access points of an account after a name, in order, each read when it is needed. */
  public Stream<AccessPoint> list(String account, String after) {
    return ring.contents().rows(row(account, "")).after(after).map(row -> decoded.of(row).value());
  }

  /** Fails with BucketHasAccessPointsAttached if the bucket has access points of any account. */
  public Bucket requireNone(Bucket bucket) {
    if (decoded.ofAll(ring.scan(POINTS)).stream().anyMatch(point -> point.value().isFor(bucket))) {
      throw new S3Exception(S3Error.BucketHasAccessPointsAttached);
    }
    return bucket;
  }

  /**
   * Directs a request to the bucket of the access point that it addresses. Other requests stay as
   * they are, as do those that name an access point that does not exist.
   */
  public S3Request resolve(S3Request request) {
    if (request.bucket().isEmpty()) {
      return request;
    }
    var name = request.bucket().get();
    if (AccessPointNames.isAlias(name)) {
      return ofAlias(name).map(point -> through(point, request, name)).orElse(request);
    }
    int last = name.length() - 1;
    if (last < 0 || name.charAt(last) < '0' || name.charAt(last) > '9' || !isHost(request, name)) {
      return request;
    }
    return AccessPointNames.ofHost(name)
        .flatMap(owned -> find(owned.account(), owned.name()))
        .map(point -> through(point, request, name))
        .orElse(request);
  }

  /** Whether the name is part of the host; in a path it is always that of a bucket. */
  private static boolean isHost(S3Request request, String name) {
    var host = request.headers().first("host").orElse("");
    return host.length() > name.length()
        && host.charAt(name.length()) == '.'
        && host.regionMatches(true, 0, name, 0, name.length());
  }

  private static S3Request through(AccessPoint point, S3Request request, String name) {
    return request.to(
        point.fileSystem().isPresent() ? point.alias() : point.bucket(),
        Optional.of(new Via(point.arn(), name)));
  }

  /**
   * Directs a request to the source of its copy, for the authorization.
   *
   * @param source a bucket, an alias or an ARN. Fails with NoSuchAccessPoint if there is none
   */
  public S3Request toSource(S3Request request, String source) {
    boolean named = source.startsWith("arn:") || AccessPointNames.isAlias(source);
    if (!named && request.via().isEmpty()) {
      return request;
    }
    if (!named) {
      request.via().flatMap(via -> ofArn(via.accessPoint())).ifPresent(AccessPoints::requireBucket);
      return request.to(source, Optional.empty());
    }
    var point =
        (source.startsWith("arn:") ? ofArn(source) : ofAlias(source))
            .orElseThrow(() -> missing(source));
    boolean same = request.via().filter(via -> via.accessPoint().equals(point.arn())).isPresent();
    if (!same) {
      requireBucket(point);
    }
    return through(point, request, point.alias());
  }

  private static void requireBucket(AccessPoint point) {
    if (point.fileSystem().isPresent()) {
      throw new S3Exception(
          S3Error.NotImplemented,
          "Files can only be copied within their access point: " + point.name());
    }
  }

  /** Creates an access point. Fails if its name is taken, or if the account has too many. */
  public CompletionStage<AccessPoint> create(AccessPoint point) {
    if (ring.contents().rows(POINTS + point.account() + "/").count() >= OF_ACCOUNT_MAX) {
      return CompletableFuture.failedStage(
          new S3Exception(
              S3Error.TooManyAccessPoints,
              "Account " + point.account() + " has " + OF_ACCOUNT_MAX + " access points."));
    }
    var owned = new Owned(point.account(), point.name());
    return quota
        .write(
            List.of(
                new Write(row(point.account(), point.name()), 0, codec.encode(point)),
                new Write(ALIASES + point.alias(), 0, aliasCodec.encode(owned))))
        .thenApply(
            written -> {
              if (!written) {
                throw new S3Exception(
                    S3Error.AccessPointAlreadyOwnedByYou,
                    S3Error.AccessPointAlreadyOwnedByYou.message(),
                    Map.of("AccessPointName", point.name()));
              }
              return point;
            });
  }

  /** Changes an access point. Fails with NoSuchAccessPoint. */
  public CompletionStage<AccessPoint> change(
      String account, String name, UnaryOperator<AccessPoint> change) {
    return change(account, name, change, CONFLICTS_MAX);
  }

  private CompletionStage<AccessPoint> change(
      String account, String name, UnaryOperator<AccessPoint> change, int attempts) {
    var found = stored(account, name).orElseThrow(() -> missing(name));
    var changed = change.apply(found.value());
    return write(found, codec.encode(changed), List.of())
        .thenCompose(
            written -> {
              if (written) {
                return CompletableFuture.completedStage(changed);
              }
              return change(account, name, change, requireAttempts(attempts));
            });
  }

  private static int requireAttempts(int attempts) {
    if (attempts == 0) {
      throw new S3Exception(S3Error.ConditionalRequestConflict);
    }
    return attempts - 1;
  }

  /** Deletes an access point. Fails with NoSuchAccessPoint. */
  public CompletionStage<Void> delete(String account, String name) {
    return delete(account, name, CONFLICTS_MAX);
  }

  private CompletionStage<Void> delete(String account, String name, int attempts) {
    var found = stored(account, name).orElseThrow(() -> missing(name));
    var alias = ALIASES + found.value().alias();
    var removal = ring.read(alias).map(row -> new Write(row.id(), row.version(), null));
    return write(found, null, removal.map(List::of).orElse(List.of()))
        .thenCompose(
            written ->
                written
                    ? CompletableFuture.completedStage(null)
                    : delete(account, name, requireAttempts(attempts)));
  }

  private CompletionStage<Boolean> write(
      Stored<AccessPoint> found, byte @Nullable [] value, List<Write> more) {
    var writes = new ArrayList<>(more);
    writes.add(new Write(found.rowId(), found.version(), value));
    return quota.write(writes);
  }

  /** The error for an access point that does not exist. */
  public static S3Exception missing(String name) {
    return new S3Exception(
        S3Error.NoSuchAccessPoint,
        S3Error.NoSuchAccessPoint.message(),
        Map.of("AccessPointName", name));
  }
}
