package coffer.http.s3.access;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Exception;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.stage.StageFailure;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.object.ObjectInfo;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Buckets, access points and objects behind an {@link Access} of a new store. */
public final class AccessScene {
  /** The answer to a permitted request. */
  public static final String OK = "ok";

  public static final PublicAccessBlock OPEN = new PublicAccessBlock(false, false, false, false);

  public final InMemoryBuckets buckets = new InMemoryBuckets();
  public final AccessPoints points = EmptyServices.points();
  final Map<String, ObjectInfo> objects = new HashMap<>();
  public final Access access =
      new Access(
          buckets,
          new Permissions(),
          (bucket, key, version) ->
              CompletableFuture.completedStage(Optional.ofNullable(objects.get(key))),
          new FakeKeys(),
          "us-east-1",
          Clock.fixed(Samples.NOW, ZoneOffset.UTC),
          points);

  /** A policy of statements without their braces, with single quotes for double ones. */
  public static String policy(String... statements) {
    return ("{'Version':'2012-10-17','Statement':[{" + String.join("},{", statements) + "}]}")
        .replace('\'', '"');
  }

  /** An Allow or Deny on all resources, for {@link #policy}. */
  public static String statement(String effect, String action, String condition) {
    return "'Effect':'%s','Action':'%s','Resource':'*'".formatted(effect, action)
        + (condition.isEmpty() ? "" : ",'Condition':{" + condition + "}");
  }

  /** A user with one policy. */
  public static Caller alice(String... statements) {
    return Samples.iam(Samples.user("alice", policy(statements)));
  }

  /** Adds the bucket and the access point {@code point} for it, which has the tag team=red. */
  public AccessPoint point(Bucket bucket, PublicAccessBlock block, @Nullable String policy) {
    buckets.put(bucket);
    var point =
        new AccessPoint(
            bucket.region(),
            bucket.account(),
            "point",
            "point-s3alias",
            bucket.name(),
            bucket.account(),
            bucket.id(),
            0,
            block,
            policy,
            Map.of("team", "red"),
            null);
    return points.create(point).toCompletableFuture().join();
  }

  S3Call call(Caller caller, String target, Map<String, String> headers) {
    var call = Samples.call(caller, "PUT", target, headers);
    return call.with(points.resolve(call.request()));
  }

  /** {@link #OK}, or the message of the error. */
  String answer(S3Call call, String action) {
    return answer(
        () -> access.authorize(call, action, Access.Need.READ).toCompletableFuture().join());
  }

  String read(Caller caller, String target) {
    return answer(call(caller, target, Map.of()), "s3:GetObject");
  }

  /** {@link #OK}, or the message of the error. */
  public static String answer(Runnable check) {
    try {
      check.run();
      return OK;
    } catch (S3Exception | CompletionException refused) {
      return String.valueOf(((S3Exception) StageFailure.cause(refused)).getMessage());
    }
  }

  /** The sentence by which {@link #alice} is refused. */
  public static String denial(String action, String resource, String reason) {
    return "User: arn:aws:iam::000000000000:user/alice is not authorized to perform: %s on resource: \"%s\" %s"
        .formatted(action, resource, reason);
  }
}
