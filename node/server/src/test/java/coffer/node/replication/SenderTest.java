package coffer.node.replication;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.event.ReplicationFailure;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import coffer.store.replication.Outcome;
import coffer.store.replication.Replica;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The versions of one key on their way to a store that is no Coffer. */
final class SenderTest implements Sender.Listener {
  private static final Destination TO = new Destination("far", "copy");

  private final PlainStore store = new PlainStore();
  private Link link = store.link(false);
  private volatile long nanos;
  private final Receivers receivers = new Receivers(_ -> examine());
  private final Map<String, Replica> replicas = new HashMap<>();
  private final List<String> heard = new ArrayList<>();

  /** The status of each version here, newest first. A version's body is its id. */
  private final SequencedMap<String, String> here = new LinkedHashMap<>();

  /** A version that can be read only while it is held, as one that has been deleted meanwhile. */
  record Stored(ObjectInfo info, AtomicBoolean held) implements Objects.Handle {
    Stored(ObjectInfo info) {
      this(info, new AtomicBoolean(true));
    }

    @Override
    public <T> T whileHeld(Supplier<T> reads) {
      held.set(true);
      return reads.get();
    }

    @Override
    public CompletionStage<Plaintext> read(long from, long length, Requester requester) {
      assertTrue(held.get(), "the version is held");
      return completedStage(
          new Plaintext.Whole(ByteString.fromString(info.versionId().orElseThrow())));
    }
  }

  SenderTest() throws IOException {}

  private Receiver examine() {
    var bucket = new SiteBucket(link, "copy");
    assertInstanceOf(PlainReceiver.class, Receiver.at(bucket, "", _ -> true));
    return new PlainReceiver(bucket, () -> nanos);
  }

  @AfterEach
  void close() {
    link.close();
    store.close();
  }

  @Test
  void versionWaitsThroughAnOutage() {
    here.putFirst("1", "PENDING");
    store.errors.addAll(List.of("503 SlowDown", "404 NoSuchBucket"));
    send("1", "");
    assertEquals(List.of("outage", "outage", "1 COMPLETED"), heard);
    assertEquals(List.of("1"), store.versions);
  }

  @Test
  void refusedVersionFailsWithItsReason() {
    here.putFirst("1", "PENDING");
    store.errors.add("403 AccessDenied");
    send("1", "");
    assertEquals(List.of("refused k", "1 DstPutObjectNotPermitted"), heard);
    assertEquals(List.of(), store.versions);
  }

  @Test
  void versionsInOrderAreSentOnce() {
    here.putFirst("1", "PENDING");
    here.putFirst("2", "PENDING");
    List.of("1", "2", "1", "2").forEach(id -> send(id, ""));
    assertEquals(List.of("1", "2"), store.versions);
  }

  @Test
  void lateVersionDoesNotHideANewerOne() {
    here.putFirst("1", "PENDING");
    here.putFirst("2", "PENDING");
    List.of("2", "1").forEach(id -> send(id, ""));
    assertEquals(List.of("2", "1", "2"), store.versions);
  }

  @Test
  void lateVersionDoesNotUndoADeletion() {
    here.putFirst("1", "PENDING");
    here.putFirst(PlainStore.MARKER, "COMPLETED");
    send("1", "");
    assertEquals(List.of("1", PlainStore.MARKER), store.versions);
  }

  @Test
  void changeThatNoRuleSendsIsReportedAsDiscarded() {
    here.putFirst("1", "PENDING");
    send("1", "other/");
    assertEquals(List.of("discarded"), heard);
    assertEquals(List.of(), store.versions);
  }

  @Test
  void versionWithAWrongSignatureFailsAloneWhileOtherWritesSucceed() {
    here.putFirst("1", "PENDING");
    store.errors.addAll(Collections.nCopies(9, "403 SignatureDoesNotMatch"));
    send("1", "");
    assertEquals(List.of("outage", "outage", "refused k", "1 SignatureDoesNotMatch"), heard);
  }

  @Test
  void changeReachesTheVersionsOwnReplicaAndNotItsTwin() {
    here.putFirst("1", "PENDING");
    here.putFirst("2", "PENDING");
    List.of("1", "2").forEach(id -> send(id, ""));
    here.put("1", "PENDING");
    run("", Task.Need.CHANGED, "1");
    assertEquals(List.of("0"), store.tagged);
    assertEquals(List.of("1", "2"), store.versions);
  }

  @Test
  void changeOfALockFollowsAnEarlierTaskButMakesNoDuplicate() {
    here.putFirst("1", "COMPLETED");
    run("", Task.Need.HOLD_CHANGED, "1");
    assertEquals(List.of(), store.versions);
    here.putFirst("2", "PENDING");
    send("2", "");
    run("", Task.Need.HOLD_CHANGED, "2");
    assertEquals(List.of("0"), store.tagged);
  }

  @Test
  void lateVersionDoesNotHideOneThatWaitsOnlyForItsTags() {
    here.putFirst("1", "PENDING");
    here.putFirst("2", "PENDING");
    send("2", "");
    here.put("2", "PENDING");
    send("1", "");
    assertEquals(List.of("2", "1", "2"), store.versions);
  }

  @Test
  void resyncPutsTheLatestBackOnTopOnlyOnce() {
    here.putFirst("1", "FAILED");
    here.putFirst("2", "FAILED");
    here.putFirst("3", "COMPLETED");
    run("", Task.Need.MISSING, "1", "2");
    assertEquals(List.of("1", "2", "3"), store.versions);
  }

  @Test
  void writeWithoutVersioningIsRepeatedOnceThatIsBack() {
    here.putFirst("1", "PENDING");
    send("1", "");
    store.hasVersioning = false;
    here.putFirst("2", "PENDING");
    send("2", "");
    assertEquals(List.of("1 COMPLETED", "outage", "outage", "2 COMPLETED"), heard);
    assertEquals(List.of("1", "2", "2"), store.versions);
  }

  @Test
  void suspensionDuringAPauseIsNoticedBeforeTheNextWrite() {
    here.putFirst("1", "PENDING");
    send("1", "");
    store.hasVersioning = false;
    nanos = Duration.ofSeconds(2).toNanos();
    here.putFirst("2", "PENDING");
    send("2", "");
    assertEquals(List.of("1", "2"), store.versions);
  }

  @Test
  void writeWithoutAnIdFailsOnlyTheSecondTime() {
    here.putFirst("1", "PENDING");
    store.writesWithoutId.set(3);
    send("1", "");
    here.putFirst("2", "PENDING");
    assertEquals(List.of("outage", "refused k", "1 DstBucketUnversioned"), heard);
    heard.clear();
    send("2", "");
    assertEquals(List.of("outage", "2 COMPLETED"), heard);
  }

  @Test
  void listingThatIsTooLongWithMetadataIsReadWithout() {
    store.metadataBytes = 16 << 20;
    assertEquals(List.of(), new PlainReceiver(new SiteBucket(link, "copy")).list("", "").of("k"));
  }

  @Test
  void ignoredRequestForEncryptionIsCounted() {
    store.encrypts = false;
    here.putFirst("1", "PENDING");
    send("1", "");
    assertEquals(List.of("unencrypted", "1 COMPLETED"), heard);
  }

  @Test
  void siteThatMustEncryptGetsNothingUnlessItDoes() {
    link.close();
    link = store.link(true);
    store.encrypts = false;
    here.putFirst("1", "PENDING");
    send("1", "");
    assertEquals(List.of("refused k", "1 DstNotEncrypted"), heard);
    assertEquals(List.of(), store.versions);
  }

  private void send(String id, String prefix) {
    run(prefix, Task.Need.CREATED, id);
  }

  private void run(String prefix, Task.Need need, String... ids) {
    var rule =
        new ReplicationRule(
            "all",
            true,
            1,
            prefix,
            Map.of(),
            true,
            TO,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    var source = new LocalBucket(Samples.bucket("general", 1), objects());
    var route =
        new Route(
            TO.site(),
            source,
            new ReplicationConfiguration(List.of(rule)),
            Optional.of(rule),
            (_, _, _) -> Principal.ANONYMOUS,
            receivers,
            new SiteBudget(0),
            null);
    new Sender(route, this).run(Stream.of(ids).map(id -> Task.of(need, listed(id))).toList());
  }

  private Objects objects() {
    return (Objects)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Objects.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "find" ->
                      completedStage(
                          ((Optional<?>) arguments[2])
                              .flatMap(id -> listed((String) id).object())
                              .map(info -> new Stored(info, new AtomicBoolean())));
                  case "info" ->
                      CompletableFuture.failedStage(
                          new StoreException(
                              Failure.DELETE_MARKER,
                              "",
                              Map.of("Last-Modified", Samples.NOW.toString())));
                  case "listVersions" ->
                      completedStage(
                          new Objects.VersionListing(
                              here.keySet().stream().map(this::listed).toList(),
                              List.of(),
                              Optional.empty(),
                              Optional.empty()));
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private ListedVersion listed(String id) {
    var status = new ReplicationState(TO.name() + "=" + here.get(id));
    var state = (replicas.containsKey(id) ? status.with(TO, replicas.get(id)) : status).text();
    if (id.equals(PlainStore.MARKER)) {
      return new ListedVersion("k", id, false, Samples.NOW, Optional.empty(), Optional.of(state));
    }
    var info =
        new ObjectInfo(
            "k",
            1,
            "e",
            Samples.NOW,
            Map.of(ReplicationState.HEADER, state),
            ObjectEncryption.SSE_S3,
            Optional.empty(),
            Optional.of(id),
            List.of());
    return new ListedVersion("k", id, false, Samples.NOW, Optional.of(info));
  }

  @Override
  public void ended(Outcome outcome) {
    outcome.replica().ifPresent(replica -> replicas.put(outcome.versionId(), replica));
    here.put(outcome.versionId(), outcome.status().name());
    heard.add(
        outcome.versionId()
            + " "
            + outcome.failure().map(ReplicationFailure::reason).orElse("COMPLETED"));
  }

  @Override
  public void discarded() {
    heard.add("discarded");
  }

  @Override
  public void refused(String key, String reason) {
    heard.add("refused " + key);
  }

  @Override
  public void interrupted(String reason) {
    assertTrue(heard.size() < 5, reason);
    if (heard.contains("outage")) {
      store.hasVersioning = true;
    }
    heard.add("outage");
  }

  @Override
  public void lockKept(Task change, Destination to, Set<Omission> kept) {
    kept.forEach(this::leftOut);
  }

  @Override
  public void leftOut(Omission omission) {
    heard.add(omission.reason());
  }
}
