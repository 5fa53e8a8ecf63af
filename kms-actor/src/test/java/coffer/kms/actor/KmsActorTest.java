package coffer.kms.actor;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.key.Tag;
import coffer.kms.operation.CreateAlias;
import coffer.kms.operation.KmsFixture;
import coffer.kms.operation.TagResource;
import coffer.kms.service.KmsLink;
import coffer.policy.Principal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KmsActorTest {
  private static final Map<String, String> CONTEXT =
      Map.of("aws:s3express:arn", "arn:aws:s3express:us-east-1:000000000000:bucket/b");
  private static final KeyBinding BINDING = new KeyBinding("b1", "s1");

  private final KmsFixture kms = new KmsFixture();
  private final OpenedKeys opened = new OpenedKeys();
  private final ActorSystem<KmsActor.Command> system =
      ActorSystem.create(
          KmsActor.create(kms.service.sealedKeys(), opened, kms.random, kms.clock),
          "kms-actor-test");
  private final DataKeys keys = beside(system);
  private final String key = kms.key();
  private final Principal alice = KmsFixture.user("alice", "kms:GenerateDataKey", "kms:Decrypt");

  @AfterEach
  void stop() {
    system.terminate();
  }

  private DataKeys beside(ActorRef<KmsActor.Command> actor) {
    return new KmsActorClient(
        actor, system, kms.service.sealedKeys(), opened, kms.clock, KmsLink.DIRECT);
  }

  @Test
  void cachedKeyDecryptsWithoutActor() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    get(keys.open(under, issued.wrapped(), BINDING, alice));
    var withoutActor = beside(system.deadLetters());
    var here = withoutActor.open(under, issued.wrapped(), BINDING, alice);
    assertArrayEquals(issued.key().bytes(), get(here).bytes());
    var bob = KmsFixture.user("bob", "kms:Decrypt");
    refused(
        Code.DependencyTimeoutException, withoutActor.open(under, issued.wrapped(), BINDING, bob));
    kms.disable(key);
    refused(
        Code.DependencyTimeoutException,
        withoutActor.open(under, issued.wrapped(), BINDING, alice));
    refused(Code.DisabledException, keys.open(under, issued.wrapped(), BINDING, alice));
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static KmsException refused(Code code, CompletionStage<?> stage) {
    var future = stage.toCompletableFuture();
    var failure = assertThrows(CompletionException.class, future::join);
    var refusal = assertInstanceOf(KmsException.class, failure.getCause());
    assertEquals(code, refusal.code(), refusal.getMessage());
    return refusal;
  }

  private SealedKey bucketKey() {
    return get(keys.seal(Purpose.BUCKET_KEY, key, CONTEXT, alice));
  }

  private long calls() {
    return kms.count("GenerateDataKey") + kms.count("Decrypt");
  }

  @Test
  void thousandDataKeysNeedNoFurtherKmsCall() {
    var under = bucketKey();
    for (int i = 0; i < 1_000; i++) {
      get(keys.issue(under, BINDING, alice)).key().close();
    }
    assertEquals(1, calls());
  }

  @Test
  void dataKeyIsBoundToStream() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    for (int i = 0; i < 100; i++) {
      var opened = get(keys.open(under, issued.wrapped(), BINDING, alice));
      assertArrayEquals(issued.key().bytes(), opened.bytes());
    }
    // One call creates the key, the other one checks the permission to decrypt.
    assertEquals(2, calls());
    refused(
        Code.InvalidCiphertextException,
        keys.open(under, issued.wrapped(), new KeyBinding("b1", "s2"), alice));
    var damaged = issued.wrapped().clone();
    damaged[20] ^= 1;
    refused(Code.InvalidCiphertextException, keys.open(under, damaged, BINDING, alice));
  }

  @Test
  void checksumKeysNeedNoKmsCallAndEndWithTheKmsKey() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    var sources = List.of(new ChecksumKey.Source(issued.wrapped(), BINDING));
    var expected = ChecksumKey.of(issued.key()).secret();
    var uncached = KmsFixture.user("bob", "kms:Decrypt");
    assertArrayEquals(expected, keys.checksumKeys(under, sources, alice).getFirst().secret());
    kms.scheduleDeletion(key);
    assertArrayEquals(expected, keys.checksumKeys(under, sources, uncached).getFirst().secret());
    assertEquals(1, calls());
    kms.clock.advance(Duration.ofDays(8));
    get(kms.service.deadlines().deleteDue(kms.clock.instant()));
    assertThrows(KmsException.class, () -> keys.checksumKeys(under, sources, uncached));
  }

  @Test
  void eachDataKeyIsFresh() {
    var under = bucketKey();
    var one = get(keys.issue(under, BINDING, alice));
    var other = get(keys.issue(under, BINDING, alice));
    assertFalse(Arrays.equals(one.key().bytes(), other.key().bytes()));
  }

  @Test
  void disabledKeyInvalidatesCacheImmediately() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    get(keys.open(under, issued.wrapped(), BINDING, alice));
    kms.disable(key);
    assertEquals(
        key + " is disabled.",
        refused(Code.DisabledException, keys.issue(under, BINDING, alice)).getMessage());
    refused(Code.DisabledException, keys.open(under, issued.wrapped(), BINDING, alice));
    kms.enable(key);
    get(keys.open(under, issued.wrapped(), BINDING, alice));
    kms.scheduleDeletion(key);
    assertEquals(
        key + " is pending deletion.",
        refused(Code.KMSInvalidStateException, keys.issue(under, BINDING, alice)).getMessage());
    kms.clock.advance(Duration.ofDays(8));
    get(kms.service.deadlines().deleteDue(kms.clock.instant()));
    refused(Code.NotFoundException, keys.open(under, issued.wrapped(), BINDING, alice));
  }

  @Test
  void cachedKeyExpires() {
    var under = bucketKey();
    kms.clock.advance(KmsActor.LIFETIME.minusMillis(1));
    get(keys.issue(under, BINDING, alice));
    assertEquals(1, calls());
    kms.clock.advance(Duration.ofMillis(1));
    get(keys.issue(under, BINDING, alice));
    assertEquals(2, calls());
  }

  @Test
  void kmsAuthorizesEachCaller() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    var nobody = KmsFixture.user("nobody");
    refused(Code.AccessDeniedException, keys.issue(under, BINDING, nobody));
    refused(Code.AccessDeniedException, keys.open(under, issued.wrapped(), BINDING, nobody));
    refused(Code.AccessDeniedException, keys.seal(Purpose.OBJECT_KEY, key, CONTEXT, nobody));
    var bob = KmsFixture.user("bob", "kms:Decrypt");
    get(keys.open(under, issued.wrapped(), BINDING, bob));
    var call = kms.heard.getLast();
    assertEquals(bob.arn(), call.principal().arn());
    assertEquals(CONTEXT, call.parameters().get("encryptionContext"));
  }

  @Test
  void writerWithoutDecryptPermissionCannotRead() {
    var writer = KmsFixture.user("writer", "kms:GenerateDataKey");
    var under = get(keys.seal(Purpose.BUCKET_KEY, key, CONTEXT, writer));
    var issued = get(keys.issue(under, BINDING, writer));
    refused(Code.AccessDeniedException, keys.open(under, issued.wrapped(), BINDING, writer));
  }

  @Test
  void storeKeyNeedsNoKmsCall() {
    var under = get(keys.seal(Purpose.STORE, "", Map.of("bucket", "b1"), alice));
    var issued = get(keys.issue(under, BINDING, alice));
    kms.clock.advance(Duration.ofHours(1));
    var opened = get(keys.open(under, issued.wrapped(), BINDING, KmsFixture.user("nobody")));
    assertArrayEquals(issued.key().bytes(), opened.bytes());
    assertEquals(0, calls());
    var moved = new SealedKey(Purpose.STORE, "", Map.of("bucket", "b2"), under.blob());
    kms.clock.advance(Duration.ofHours(1));
    refused(Code.InvalidCiphertextException, keys.open(moved, issued.wrapped(), BINDING, alice));
  }

  @Test
  void firstObjectOnAFullDiskIsToldToTryAgain() {
    kms.ring.failWrites(new IllegalStateException("The disk is full."));
    refused(
        Code.DependencyTimeoutException,
        keys.seal(Purpose.STORE, "", Map.of("bucket", "b1"), alice));
  }

  @Test
  void rotatedKeyDecryptsOlderKeys() {
    var under = bucketKey();
    var issued = get(keys.issue(under, BINDING, alice));
    kms.rotate(key);
    kms.clock.advance(KmsActor.LIFETIME);
    var opened = get(keys.open(under, issued.wrapped(), BINDING, alice));
    assertArrayEquals(issued.key().bytes(), opened.bytes());
  }

  /** Puts a key into the cache for a caller, and returns a read with it. */
  private Function<Principal, CompletionStage<?>> cachedRead(SealedKey under, Principal caller) {
    var wrapped = get(keys.issue(under, BINDING, caller)).wrapped();
    get(keys.open(under, wrapped, BINDING, caller));
    return reader -> keys.open(under, wrapped, BINDING, reader);
  }

  private void denyUseIf(String condition) {
    var statement =
        "{'Effect':'Deny','Principal':'*','Action':['kms:Decrypt','kms:GenerateDataKey'],"
            + "'Resource':'*','Condition':{%s}}".formatted(condition);
    kms.allowOrDeny(key, statement.replace('\'', '"'));
  }

  @ParameterizedTest
  @EnumSource(names = {"BUCKET_KEY", "OBJECT_KEY", "DUAL_LAYER_KEY"})
  void newDenialAppliesToCachedKeysAndIsAudited(Purpose purpose) {
    var under = get(keys.seal(purpose, key, CONTEXT, alice));
    var read = cachedRead(under, alice);
    denyUseIf("'StringEquals':{'aws:username':'alice'}");
    kms.heard.clear();

    refused(Code.AccessDeniedException, read.apply(alice));
    refused(Code.AccessDeniedException, keys.issue(under, BINDING, alice));
    assertEquals(
        List.of("Decrypt AccessDeniedException", "GenerateDataKey AccessDeniedException"),
        kms.heard.stream().map(call -> call.operation() + " " + call.error().orElse("")).toList());
  }

  @Test
  void changeOfIdentityPolicyOrBoundaryAppliesToCachedKeys() {
    var read = cachedRead(bucketKey(), alice);
    var onlyS3 = KmsFixture.user("alice", "s3:*");
    var bounded =
        new Principal(
            alice.type(),
            alice.account(),
            alice.arn(),
            alice.principalId(),
            alice.name(),
            alice.policies(),
            List.of(onlyS3.policies()),
            Map.of(),
            Optional.empty());

    refused(Code.AccessDeniedException, read.apply(onlyS3));
    refused(Code.AccessDeniedException, read.apply(bounded));
  }

  @Test
  void conditionsAreEvaluatedAtEachUse() {
    Map<String, Runnable> changes =
        Map.of(
            "'StringEquals':{'aws:ResourceTag/state':'closed'}",
                () -> kms.call(new TagResource.Request(key, List.of(new Tag("state", "closed")))),
            "'ForAnyValue:StringEquals':{'kms:ResourceAliases':'alias/closed'}",
                () -> kms.call(new CreateAlias.Request("alias/closed", key)),
            "'DateGreaterThan':{'aws:CurrentTime':'2026-01-01T00:00:01Z'}",
                () -> kms.clock.advance(Duration.ofSeconds(2)));
    changes.forEach(
        (condition, change) -> {
          denyUseIf(condition);
          var read = cachedRead(bucketKey(), alice);
          change.run();
          refused(Code.AccessDeniedException, read.apply(alice));
        });
  }

  @Test
  void writerNeedsNoRightToDecryptAKeyThatIsNotCached() {
    var writer = KmsFixture.user("writer", "kms:GenerateDataKey");
    var under = get(keys.seal(Purpose.BUCKET_KEY, key, CONTEXT, writer));
    kms.clock.advance(KmsActor.LIFETIME);

    var issued = get(keys.issue(under, BINDING, writer));
    assertEquals(2, kms.count("GenerateDataKey"));
    refused(Code.AccessDeniedException, keys.open(under, issued.wrapped(), BINDING, writer));
    assertArrayEquals(
        issued.key().bytes(), get(keys.open(under, issued.wrapped(), BINDING, alice)).bytes());
  }

  @Test
  void replicationFindsItsKeyAgain() {
    var bucket = "arn:aws:s3:::b";
    var now = kms.clock.instant();
    var read = cachedRead(bucketKey(), Principal.replication(KmsFixture.ACCOUNT, bucket, now));
    get(read.apply(Principal.replication(KmsFixture.ACCOUNT, bucket, now.plusSeconds(1))));
    assertEquals(1, kms.count("Decrypt"));
  }
}
