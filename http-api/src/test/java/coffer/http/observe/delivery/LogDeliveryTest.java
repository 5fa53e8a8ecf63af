package coffer.http.observe.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.configuration.LoggingConfiguration;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.operation.object.FakeObjects;
import coffer.http.server.CompletedExchange;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.leniency.Strictness;
import coffer.policy.Principal;
import coffer.stage.RequestScope;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.Grantee;
import coffer.store.acl.ObjectOwnership;
import coffer.store.acl.Permission;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.Buckets;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Objects;
import coffer.store.object.Requester;
import coffer.worker.Workers;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogDeliveryTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("log-delivery-test");
  private static final String TARGET = "target";
  private static final Instant NOW = Instant.parse("2026-02-06T09:08:07Z");

  private final FakeObjects objects =
      new FakeObjects(SystemMaterializer.get(SYSTEM).materializer());
  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final LogDelivery delivery =
      new LogDelivery(
          buckets,
          new DeliveredObjects(objects, new EncryptionDecider(new FakeKeys())),
          "us-east-1",
          Duration.ofHours(1),
          InstantSource.fixed(NOW),
          new Workers());

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private static String logging(String more) {
    return "<BucketLoggingStatus><LoggingEnabled><TargetBucket>"
        + TARGET
        + "</TargetBucket><TargetPrefix>logs/</TargetPrefix>"
        + more
        + "</LoggingEnabled></BucketLoggingStatus>";
  }

  /** The policy of the AWS page "Permissions for log delivery". */
  private static Bucket target() {
    return Samples.bucket(TARGET)
        .withPolicy(
            Optional.of(
                """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow",
                "Principal":{"Service":"logging.s3.amazonaws.com"},"Action":"s3:PutObject",
                "Resource":"arn:aws:s3:::target/logs*",
                "Condition":{"ArnLike":{"aws:SourceArn":"arn:aws:s3:::general"},
                "StringEquals":{"aws:SourceAccount":"000000000000"}}}]}
                """));
  }

  private static CompletedExchange exchange(String path, int status, Optional<Bucket> found) {
    var plain = Samples.request("GET", path, Map.of());
    var facts = new RequestFacts();
    found.ifPresent(
        bucket ->
            facts.bucket(
                bucket.name(), bucket.account(), bucket.document(LoggingConfiguration.NAME)));
    var request =
        new S3Request(
            plain.method(),
            plain.rawPath(),
            plain.rawQuery(),
            plain.query(),
            plain.headers(),
            plain.bucket(),
            plain.key(),
            plain.contentLength(),
            plain.entity(),
            plain.remoteAddress(),
            false,
            plain.requestId(),
            plain.connection(),
            Optional.empty(),
            facts,
            Optional.empty(),
            Strictness.LENIENT);
    return new CompletedExchange(
        new RequestScope(request.requestId()),
        request,
        "HTTP/1.1",
        Optional.empty(),
        S3Response.empty(status),
        0,
        NOW,
        Duration.ofMillis(1),
        Optional.empty());
  }

  private Bucket source(String more) {
    var source =
        Samples.bucket(Samples.GENERAL)
            .withDocument(LoggingConfiguration.NAME, Optional.of(logging(more)));
    buckets.put(source);
    return source;
  }

  private List<String> keys() {
    var query = new Objects.ListQuery(Samples.bucket(TARGET), "", "", "", 1000, false);
    return objects.list(query).toCompletableFuture().join().objects().stream()
        .map(object -> object.key())
        .toList();
  }

  private Objects.Handle object(String key) {
    return objects
        .find(Samples.bucket(TARGET), key, Optional.empty())
        .toCompletableFuture()
        .join()
        .orElseThrow();
  }

  private String text(String key) {
    var found = object(key);
    return found
        .read(0, found.info().size(), Requester.of(Principal.root(Samples.ACCOUNT)))
        .thenCompose(
            plain ->
                plain
                    .bytes()
                    .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), SYSTEM))
        .toCompletableFuture()
        .join()
        .utf8String();
  }

  @ParameterizedTest
  @CsvSource({"alias/mine, logging.s3.amazonaws.com", ", arn:aws:iam::000000000000:service/coffer"})
  void keyIsUsedForAPrincipalThatItsPolicyCanAllow(@Nullable String key, String writer) {
    buckets.put(
        target()
            .withEncryption(
                new BucketEncryption(
                    SseAlgorithm.AWS_KMS, Optional.ofNullable(key), true, Optional.empty())));
    delivery.end(exchange("/general/one", 200, Optional.of(source(""))));
    delivery.close();
    assertEquals(writer, objects.lastWriter());
  }

  @Test
  void requestsOfOneBucketBecomeOneObject() {
    buckets.put(target());
    var source = source("");
    delivery.end(exchange("/general/one", 200, Optional.of(source)));
    delivery.end(exchange("/general/two", 404, Optional.of(source)));
    delivery.close();
    assertEquals(1, keys().size());
    var key = keys().getFirst();
    assertTrue(key.matches("logs/2026-02-06-09-08-07-[0-9A-F]{16}"), key);
    assertEquals(2, text(key).lines().filter(line -> line.contains(" general [")).count());
  }

  @Test
  void keysMayNameTheDayOfTheRequests() {
    buckets.put(target());
    delivery.end(
        exchange(
            "/general/one",
            200,
            Optional.of(
                source("<TargetObjectKeyFormat><PartitionedPrefix/></TargetObjectKeyFormat>"))));
    delivery.close();
    var start = "logs/000000000000/us-east-1/general/2026/02/06/2026-02-06-00-00-00-";
    assertTrue(keys().getFirst().startsWith(start), keys()::toString);
  }

  /** A target as the canned ACL {@code log-delivery-write} makes it. */
  private static Bucket granting() {
    var bucket = ObjectOwnership.OBJECT_WRITER.in(Samples.bucket(TARGET));
    var toGroup =
        Stream.of(Permission.WRITE, Permission.READ_ACP)
            .map(permission -> new Acl.Grant(Grantee.Group.LOG_DELIVERY, permission))
            .toList();
    return BucketAcl.in(bucket, new Acl(BucketAcl.of(bucket).owner(), toGroup));
  }

  @Test
  void disabledAclsGrantNothing() {
    buckets.put(ObjectOwnership.BUCKET_OWNER_ENFORCED.in(granting()));
    delivery.end(exchange("/general/one", 200, Optional.of(source(""))));
    delivery.close();
    assertEquals(List.of(), keys());
  }

  @Test
  void targetGrantsAreInTheAclsOfLogObjects() {
    buckets.put(granting());
    var reader = "0".repeat(64);
    var source =
        source(
            "<TargetGrants><Grant><Grantee><ID>"
                + reader
                + "</ID></Grantee><Permission>READ</Permission></Grant></TargetGrants>");
    delivery.end(exchange("/general/one", 200, Optional.of(source)));
    delivery.close();
    var acl = object(keys().getFirst()).info().headers().getOrDefault(Acl.HEADER, "");
    assertTrue(acl.endsWith(" READ:" + reader), acl);
    assertTrue(acl.contains(" FULL_CONTROL:" + Acl.parse(acl).owner()), acl);
  }

  /** White space around a value has no meaning, neither in the request nor as stored. */
  @Test
  void keysMayNameTheTimeOfDelivery() {
    buckets.put(target());
    var format =
        """
        <TargetObjectKeyFormat><PartitionedPrefix>
          <PartitionDateSource> DeliveryTime </PartitionDateSource>
        </PartitionedPrefix></TargetObjectKeyFormat>
        """;
    delivery.end(exchange("/general/one", 200, Optional.of(source(format))));
    delivery.close();
    var start = "logs/000000000000/us-east-1/general/2026/02/06/2026-02-06-09-08-07-";
    assertTrue(keys().getFirst().startsWith(start), keys()::toString);
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void indexWithoutQuorumDoesNotHoldUpTheStop() {
    var asked = new AtomicInteger();
    var silent =
        (Buckets)
            Proxy.newProxyInstance(
                Buckets.class.getClassLoader(),
                new Class<?>[] {Buckets.class},
                (proxy, method, arguments) -> {
                  asked.incrementAndGet();
                  return new CompletableFuture<>();
                });
    var stuck =
        new LogDelivery(
            silent,
            new DeliveredObjects(objects, new EncryptionDecider(new FakeKeys())),
            "us-east-1",
            Duration.ofHours(1),
            InstantSource.fixed(NOW),
            new Workers());
    stuck.end(exchange("/general/one", 503, Optional.empty()));
    stuck.close();
    assertEquals(1, asked.get());
  }

  /** Such requests fail before their bucket is looked up. */
  @Test
  void requestsWithWrongSignaturesAreLogged() {
    buckets.put(target());
    source("");
    var forged = exchange("/general/one", 403, Optional.empty());
    assertTrue(delivery.wantsEnd(forged.request(), 403));
    delivery.end(forged);
    delivery.end(exchange("/missing/one", 403, Optional.empty()));
    delivery.close();
    assertEquals(1, text(keys().getFirst()).lines().count());
  }

  @Test
  void bucketsWithoutLoggingAreNotMeasured() {
    var plain = exchange("/target/one", 200, Optional.of(target()));
    assertFalse(delivery.wantsEnd(plain.request(), 200));
    delivery.close();
  }

  @Test
  void nothingIsWrittenAgainstThePolicyOfTheTarget() {
    buckets.put(Samples.bucket(TARGET));
    delivery.end(exchange("/general/one", 200, Optional.of(source(""))));
    delivery.close();
    assertEquals(List.of(), keys());
    assertEquals(1, delivery.lost());
  }

  @Test
  @Timeout(60)
  void refusedLinesArriveOnceThePolicyIsRepaired() {
    buckets.put(Samples.bucket(TARGET));
    var hasty =
        new LogDelivery(
            buckets,
            new DeliveredObjects(objects, new EncryptionDecider(new FakeKeys())),
            "us-east-1",
            Duration.ofMillis(5),
            InstantSource.fixed(NOW),
            new Workers());
    hasty.end(exchange("/general/one", 200, Optional.of(source(""))));
    while (hasty.undelivered() == 0 && !Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
    buckets.put(target());
    hasty.close();
    assertEquals(1, text(keys().getFirst()).lines().count());
    assertEquals(0, hasty.lost());
  }
}
