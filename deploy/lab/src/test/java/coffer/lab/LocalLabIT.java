package coffer.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.RootClient;
import coffer.lab.cluster.RootClient.Answer;
import coffer.lab.control.LabClient;
import coffer.lab.junit.CofferLab;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shows, in one lab, that each fault does what it says and that it ends. The last one leaves a
 * damaged disk, so that other classes come first.
 */
@CofferLab
@Order(Integer.MAX_VALUE)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
final class LocalLabIT {
  private static final String HERE = "/" + LocalLab.bucketIn("zone1-az1") + "/key";
  private static final String THERE = "/" + LocalLab.bucketIn("zone2-az1") + "/key";
  private static final int MEGABYTE = 1 << 20;

  /** Less than any fault here lasts. */
  private static final Duration SOON = Duration.ofMillis(700);

  private static Lab lab;

  @BeforeAll
  static void start(Lab shared) throws IOException {
    lab = shared;
    for (var path : List.of(HERE, THERE)) {
      requireDone(client(0).s3("PUT", path, "x".repeat(MEGABYTE)));
    }
  }

  @AfterEach
  void heal() throws IOException {
    lab.heal();
    assertEquals(List.of(), lab.faults());
  }

  /** A client of a zone, from 1; of all zones for 0. */
  private static RootClient client(int zone) {
    var endpoint = zone == 0 ? lab.endpoint() : lab.zones().get(zone - 1).endpoint();
    var root = lab.credentials();
    return new RootClient(
        List.of(endpoint),
        new ClusterUnderTest.Credentials(root.accessKeyId(), root.secretAccessKey()));
  }

  private static void requireDone(Answer answer) {
    assertFalse(answer.failed(), answer::toString);
  }

  /** A call, and whether it succeeds while a fault lasts that holds it up until the end. */
  private interface Call {
    Answer call() throws IOException;
  }

  private static boolean soon(Call call) throws InterruptedException {
    var answered = new java.util.concurrent.atomic.AtomicBoolean();
    var thread =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    answered.set(!call.call().failed());
                  } catch (IOException broken) {
                    // It has not succeeded.
                  }
                });
    thread.join(SOON);
    return answered.get();
  }

  private static long millis(Call call) throws IOException {
    long start = System.nanoTime();
    requireDone(call.call());
    return Duration.ofNanos(System.nanoTime() - start).toMillis();
  }

  /** Other programs of the machine can make single calls slow. */
  private static void awaitFasterThan(long millis, Call call) throws IOException {
    long taken;
    do {
      taken = millis(call);
    } while (taken >= millis);
  }

  private static Answer read(int zone, String path) throws IOException {
    return client(zone).s3("GET", path, "");
  }

  private static Answer write(int zone, String path) throws IOException {
    return client(zone).s3("PUT", path + "-written", "new");
  }

  @Test
  @Order(1)
  void nodeIsKilledAndStartsAgain() throws IOException, InterruptedException {
    lab.inject("node-killed z1n1");
    assertFalse(soon(() -> read(1, HERE)));
    requireDone(read(2, THERE));
    lab.heal();
    requireDone(read(1, HERE));
  }

  @Test
  @Order(1)
  void pauseEndsInTime() throws IOException, InterruptedException {
    long start = System.nanoTime();
    var fault = lab.inject("node-paused z1n1 for 1s").injection().toString();
    requireDone(read(1, HERE));
    var waited = Duration.ofNanos(System.nanoTime() - start);
    assertTrue(waited.toMillis() >= 1000, waited::toString);
    awaitReportedEnd(fault);
    assertEquals(List.of(), lab.faults());
  }

  private static void awaitReportedEnd(String fault) throws IOException, InterruptedException {
    var client = new LabClient(lab.endpoint());
    while (client.report().faults().stream()
        .noneMatch(span -> span.text().equals(fault) && !span.underWay())) {
      Thread.sleep(20);
    }
  }

  @Test
  @Order(1)
  void restartedNodeServesAgain() throws IOException {
    var before = ProcessHandle.current().children().toList();
    lab.inject("node-restarted z3n1");
    assertFalse(before.stream().allMatch(ProcessHandle::isAlive), "no process has ended");
    assertEquals(List.of(), lab.faults());
    lab.heal();
    requireDone(write(3, "/" + LocalLab.bucketIn("zone3-az1") + "/key"));
  }

  @Test
  @Order(1)
  void zoneIsDown() throws IOException, InterruptedException {
    lab.inject("zone-down zone2-az1");
    assertFalse(soon(() -> read(2, THERE)));
    requireDone(read(1, HERE));
    lab.heal();
    requireDone(read(2, THERE));
  }

  @Test
  @Order(1)
  void zoneIsCutOff() throws IOException, InterruptedException {
    lab.inject("zone-cut-off zone1-az1");
    assertFalse(soon(() -> read(1, THERE)));
    assertFalse(soon(() -> read(2, HERE)));
    requireDone(read(2, THERE));
    lab.heal();
    requireDone(read(1, THERE));
  }

  @Test
  @Order(1)
  void zoneReachesNobodyButIsReached() throws IOException, InterruptedException {
    lab.inject("zone-one-way zone1-az1");
    assertFalse(soon(() -> read(1, THERE)));
    requireDone(read(2, HERE));
    lab.heal();
    requireDone(read(1, THERE));
  }

  @Test
  @Order(1)
  void trafficBetweenZonesIsLate() throws IOException {
    lab.inject("zone-latency zone2-az1 150ms 10ms");
    long late = millis(() -> read(1, THERE));
    lab.heal();
    assertTrue(late >= 280, late + " ms");
    awaitFasterThan(late, () -> read(1, THERE));
  }

  @Test
  @Order(1)
  void trafficBetweenZonesIsSlow() throws IOException {
    lab.inject("zone-bandwidth zone2-az1 1MiB/s");
    long late = millis(() -> read(1, THERE));
    lab.heal();
    assertTrue(late >= 900, late + " ms");
    awaitFasterThan(late, () -> read(1, THERE));
  }

  @Test
  @Order(1)
  void packetsBetweenZonesAreLost() throws IOException {
    lab.inject("zone-loss zone2-az1 2%");
    long late = millis(() -> read(1, THERE));
    lab.heal();
    assertTrue(late >= 200, late + " ms");
  }

  /** On the node that the lab changes keys through: another's copy of them may lag. */
  private static Answer encrypt(String key) throws IOException {
    return client(1).kms("Encrypt", "{\"KeyId\": \"%s\", \"Plaintext\": \"eA==\"}".formatted(key));
  }

  private static String key() throws IOException {
    var answer = client(1).kms("CreateKey", "{}");
    requireDone(answer);
    return answer.body().replaceAll("(?s).*\"KeyId\":\\s*\"([^\"]+)\".*", "$1");
  }

  @Test
  @Order(1)
  void keyServiceIsSlowOrSilent() throws IOException {
    var key = key();
    lab.inject("kms-slow 600ms");
    assertTrue(millis(() -> encrypt(key)) >= 600);
    lab.inject("kms-down");
    var answer = encrypt(key);
    assertTrue(answer.body().contains("DependencyTimeoutException"), answer::toString);
    lab.heal();
    requireDone(encrypt(key));
  }

  @Test
  @Order(1)
  void keyIsDisabledOrPendingDeletion() throws IOException {
    var key = key();
    lab.inject("key-disabled " + key);
    var disabled = encrypt(key);
    assertTrue(disabled.body().contains("DisabledException"), disabled::toString);
    lab.heal();
    lab.inject("key-pending-deletion " + key);
    var pending = encrypt(key);
    assertTrue(pending.body().contains("KMSInvalidStateException"), pending::toString);
    lab.heal();
    requireDone(encrypt(key));
  }

  @Test
  @Order(1)
  void diskIsSlow() throws IOException {
    lab.inject("disk-slow z1n1 400ms");
    assertTrue(millis(() -> write(1, HERE)) >= 400);
  }

  @Test
  @Order(1)
  void diskIsFull() throws IOException {
    for (int turn = 0; turn < 3; turn++) {
      // Each measures the free space just before it changes.
      lab.inject("disk-full z1n1");
      assertTrue(write(1, HERE).failed());
      requireDone(read(1, HERE));
      lab.heal();
      requireDone(write(1, HERE));
    }
  }

  @Test
  @Order(1)
  void faultsInsideAPausedNodeBeginAndEndWhenItGoesOn() throws IOException, InterruptedException {
    var pause = lab.inject("node-paused z1n1 for 1100ms").injection().toString();
    lab.inject("disk-full z1n1");
    awaitReportedEnd(pause);
    assertTrue(write(1, HERE).failed());
    lab.inject("node-paused z1n1");
    lab.heal();
    requireDone(write(1, HERE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-restarted z1n1", "node-killed z1n1 for 100ms"})
  @Order(1)
  void faultsInsideANodeOutlastItsProcess(String end) throws IOException, InterruptedException {
    lab.inject("disk-full z1n1");
    lab.inject(end);
    // The next process does not listen yet.
    lab.inject("disk-slow z1n1 1ms");
    while (!soon(() -> read(1, HERE))) {
      Thread.sleep(100);
    }
    assertTrue(write(1, HERE).body().contains("disk"));
    lab.heal();
    requireDone(write(1, HERE));
  }

  @Test
  @Order(1)
  void clockJumps() throws IOException {
    lab.inject("clock-jump z1n1 +1h");
    assertTrue(read(1, HERE).body().contains("RequestTimeTooSkewed"));
    assertTrue(read(2, THERE).body().length() == MEGABYTE);
    lab.heal();
    requireDone(read(1, HERE));
  }

  @Test
  @Order(2)
  void diskIsDamaged() throws IOException {
    lab.inject("disk-damaged z1n1");
    assertEquals(List.of(), lab.faults());
  }
}
