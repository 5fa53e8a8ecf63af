package coffer.http.auth.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.iam.directory.KnownAccounts;
import coffer.iam.record.Account;
import coffer.iam.record.RateLimit;
import coffer.metrics.Metrics;
import coffer.policy.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Suspensions and rate limits, on a clock that the test moves. */
final class AdmissionTest {
  private static final String OPERATOR = "000000000000";
  private static final String ID = "111111111111";
  private static final Account ACCOUNT = Account.configured(ID);
  private static final Principal ROOT = Principal.root(ID);
  private static final String BOB = "arn:aws:iam::" + ID + ":user/staff/Bob";
  private static final long SECOND = 1_000_000_000;

  private long now = -5 * SECOND;
  private KnownAccounts known = new KnownAccounts(Set.of(), Map.of(), Map.of());
  private final Admission admission = new Admission(() -> known, OPERATOR, () -> now);

  private void set(Account account) {
    known = new KnownAccounts(Set.of(account.id()), Map.of(), Map.of(account.id(), account));
  }

  private static RateLimit requests(long count) {
    return new RateLimit(count, null);
  }

  /** How many of 1,000 requests at one moment are served. */
  private int served(Runnable request) {
    int served = 0;
    for (int count = 0; count < 1000; count++) {
      try {
        request.run();
        served++;
      } catch (S3Exception refused) {
        assertEquals(S3Error.SlowDown, refused.error());
        assertTrue(RateRefusal.is(refused));
      }
    }
    return served;
  }

  private int served(Principal caller) {
    return served(() -> admission.admit(caller, "s3"));
  }

  @Test
  void limitAllowsItsRateAndABurstOfOneSecond() {
    set(ACCOUNT.with(requests(100)));
    assertEquals(100, served(ROOT));
    now += SECOND / 4;
    assertEquals(25, served(ROOT));
    now += 60 * SECOND;
    assertEquals(100, served(ROOT));
    assertEquals(1000, served(Principal.root(OPERATOR)));
    var metrics = new Metrics();
    admission.register(metrics);
    assertTrue(metrics.render().contains("coffer_rate_limited_total{account=\"" + ID + "\"} 2775"));
  }

  @Test
  void userDrawsOnBothLimitsButNotWithRefusedRequests() {
    var user = new Principal(Principal.Type.USER, ID, BOB, "AIDA", "Bob", List.of());
    var guest =
        new Principal(
            Principal.Type.FEDERATED_USER,
            ID,
            "arn:aws:sts::" + ID + ":federated-user/guest",
            "guest",
            "guest",
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(new Principal.TemporarySession(BOB, Instant.EPOCH)));
    set(ACCOUNT.with(requests(100)).withUserLimits(Map.of("bob", requests(10))));
    assertEquals(List.of(10, 0, 90), List.of(served(user), served(guest), served(ROOT)));
    now += SECOND;
    assertEquals(List.of(100, 0), List.of(served(ROOT), served(user)));
    now += SECOND / 10;
    assertEquals(10, served(guest));
  }

  @Test
  void unsignedRequestsCannotUseUpTheOwnersLimit() {
    set(ACCOUNT.with(requests(100)));
    assertEquals(100, served(() -> admission.admitUnsigned(ID)));
    assertEquals(100, served(ROOT));
  }

  @Test
  void overdrawnBytesRefuseRequestsUntilTheyArePaid() {
    set(ACCOUNT.with(new RateLimit(null, 1000L)));
    var unused = admission.meter(ROOT).paced(S3Response.xml(200, new byte[5000]));
    now += 2 * SECOND;
    assertEquals(0, served(ROOT));
    now += SECOND;
    assertEquals(1000, served(ROOT));
  }

  @Test
  void streamWaitsUntilItsBytesArePaid() {
    var allowance = new Allowance("a", 0);
    allowance.set(new RateLimit(null, 1000L));
    assertEquals(0, allowance.takeBytes(1000, 0));
    assertEquals(SECOND / 2, allowance.takeBytes(500, 0));
    assertEquals(SECOND / 4, allowance.takeBytes(250, SECOND / 2));
  }

  @Test
  void transfersBeyondTwelveWaitForOneToEndInAnyWay() throws Exception {
    set(ACCOUNT.with(new RateLimit(null, 1L << 20)));
    var begun = new LinkedBlockingQueue<CompletableFuture<S3Response>>();
    Function<S3Request, CompletionStage<S3Response>> operation =
        request -> {
          var answer = new CompletableFuture<S3Response>();
          begun.add(answer);
          return answer;
        };
    for (int count = 0; count < 15; count++) {
      admission.meter(ROOT).handle(request("GET"), Turn.AT_ONCE::pace, operation);
    }
    assertEquals(12, begun.size());
    admission.meter(ROOT).handle(request("DELETE"), Turn.AT_ONCE::pace, operation);
    var first = new ArrayList<CompletableFuture<S3Response>>();
    assertEquals(13, begun.drainTo(first));

    first.get(0).complete(S3Response.empty(200));
    assertNotNull(begun.poll(10, TimeUnit.SECONDS));
    first.get(1).completeExceptionally(new S3Exception(S3Error.NoSuchKey));
    assertNotNull(begun.poll(10, TimeUnit.SECONDS));
    var neverSent = new S3Response.Streamed(1, Source.single(ByteString.fromString("x")));
    first.get(2).complete(S3Response.empty(200).with(neverSent));
    assertNotNull(begun.poll(10, TimeUnit.SECONDS));
  }

  static S3Request request(String method) {
    return new S3Request(
        method,
        "/b/k",
        "",
        new Query(List.of()),
        new Headers(Map.of()),
        Optional.of("b"),
        Optional.of("k"),
        OptionalLong.of(0),
        Entity.Whole.EMPTY,
        "127.0.0.1",
        false,
        "id");
  }

  @Test
  void transferThatGivesUpKeepsNoSlot() {
    var slots = new TransferSlots(Duration.ZERO);
    slots.resize(1);
    assertTrue(slots.take().toCompletableFuture().join());
    assertFalse(slots.take().toCompletableFuture().join());
    slots.release();
    assertTrue(slots.take().toCompletableFuture().join());
  }

  @Test
  void onlyAChangeOfTheLimitItselfChangesWhatIsLeft() {
    set(ACCOUNT.with(new RateLimit(100L, 1000L)));
    var underWay = admission.meter(ROOT);
    assertEquals(100, served(ROOT));
    set(ACCOUNT.with(new RateLimit(100L, 1000L)).withUserLimits(Map.of("bob", requests(1))));
    assertEquals(0, served(ROOT));
    set(ACCOUNT);
    assertEquals(1000, served(ROOT));
    assertFalse(underWay.limitsBytes());
    assertSame(Meter.FREE, admission.meter(ROOT));
  }

  @Test
  void operatorCanAlwaysLiftItsOwnLimit() {
    var root = Principal.root(OPERATOR);
    set(Account.configured(OPERATOR).with(requests(1)));
    assertEquals(1, served(root));
    assertEquals(1000, served(() -> admission.admit(root, "iam")));
    set(ACCOUNT.with(requests(1)));
    assertEquals(1, served(() -> admission.admit(ROOT, "iam")));
  }

  @Test
  void deletedAccountStaysRefused() {
    set(ACCOUNT.deleted());
    var refused = assertThrows(S3Exception.class, () -> admission.admit(ROOT, "s3"));
    assertEquals(S3Error.AccountProblem, refused.error());
    assertThrows(S3Exception.class, () -> admission.requireActiveOwner(ID));
  }
}
