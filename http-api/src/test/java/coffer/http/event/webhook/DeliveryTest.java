package coffer.http.event.webhook;

import static coffer.http.event.webhook.MemoryOutbox.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.event.Bound;
import coffer.store.event.Entry;
import coffer.store.event.Webhook;
import coffer.worker.CrashCounts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A delivery against an endpoint in memory, by a simulated clock. */
final class DeliveryTest {
  private static final int NO_ANSWER_YET = 0;
  private static final String OTHER = "222222222222";
  private static final Webhook WEBHOOK =
      new Webhook(
          "hook",
          URI.create("http://localhost"),
          Webhook.Format.AWS,
          Webhook.Proof.NONE,
          null,
          null,
          16,
          10,
          List.of(ACCOUNT, OTHER),
          Bound.USUAL);

  private record Request(Entry entry, CompletableFuture<Void> answer) {}

  private final MemoryOutbox outbox = new MemoryOutbox();
  private final List<String> reasons = new ArrayList<>();
  private final DeliveryCounts counts = new DeliveryCounts(reasons::add);
  private final List<Entry> taken = new ArrayList<>();
  private final List<Request> open = new ArrayList<>();
  @TempDir Path crashes;
  private CrashCounts counted;
  private Delivery delivery;
  private ToIntFunction<Entry> endpoint = entry -> 200;
  private String retryAfter = "";
  private boolean woken;
  private long now = -Duration.ofSeconds(3).toNanos();

  /** Leaves the attempts of the last delivery open, as a crash does. */
  @BeforeEach
  void start() {
    counted = new CrashCounts(crashes, () -> Instant.now().plusNanos(now));
    delivery = newDelivery();
  }

  private Delivery newDelivery() {
    return new Delivery(
        outbox,
        WEBHOOK.id(),
        this::post,
        counts,
        account -> counted.begin(account, account),
        () -> woken = true);
  }

  private CompletionStage<Void> post(Webhook webhook, Entry entry) {
    var request = new Request(entry, new CompletableFuture<>());
    open.add(request);
    assertTrue(open.size() <= webhook.concurrency());
    answer(request, endpoint.applyAsInt(entry));
    return request.answer;
  }

  private void answer(Request request, int status) {
    if (status == 200) {
      taken.add(request.entry);
      request.answer.complete(null);
    } else if (status != NO_ANSWER_YET) {
      request.answer.completeExceptionally(
          PostException.ofStatus(status, retryAfter, Instant.EPOCH));
    }
    open.removeIf(one -> one.answer.isDone());
  }

  private void write(String key) {
    outbox.add(WEBHOOK.id(), MemoryOutbox.event(ACCOUNT, key));
    delivery.entriesAdded();
  }

  private void writeKeys(String prefix, int count) {
    IntStream.range(0, count).forEach(number -> write(prefix + number));
  }

  private void runFor(long millis) {
    for (long passed = 0; passed <= millis; passed += 25) {
      do {
        woken = false;
        delivery.advance(WEBHOOK, now);
      } while (woken);
      if (delivery.isOutdated() && delivery.finish(now)) {
        delivery.close();
        delivery = newDelivery();
      }
      now += Duration.ofMillis(25).toNanos();
    }
  }

  private List<String> keysTaken() {
    return taken.stream().map(entry -> entry.event().key()).toList();
  }

  @Test
  void keysStayInOrderThroughFailuresAndElections() {
    var random = new Random(1);
    endpoint = entry -> NO_ANSWER_YET;
    for (int round = 0; round < 3000; round++) {
      write("key" + random.nextInt(40));
      runFor(0);
      Collections.shuffle(open, random);
      for (var request : List.copyOf(open.subList(0, random.nextInt(open.size() + 1)))) {
        answer(request, random.nextInt(5) == 0 ? 500 : 200);
      }
      outbox.refusesRemovals = random.nextInt(3) == 0;
      if (random.nextInt(200) == 0) {
        open.clear();
        delivery.close();
        delivery = newDelivery();
      }
    }
    outbox.refusesRemovals = false;
    endpoint = entry -> 200;
    List.copyOf(open).forEach(request -> answer(request, 200));
    runFor(60_000);

    var firsts = taken.stream().distinct().toList();
    assertEquals(3000, firsts.size());
    assertTrue(taken.size() > firsts.size(), "no election has caused a duplicate");
    for (var key : Set.copyOf(keysTaken())) {
      var ofKey = firsts.stream().filter(one -> one.event().key().equals(key));
      var sequences = ofKey.map(Entry::sequence).toList();
      assertEquals(sequences.stream().sorted().toList(), sequences);
    }
    var first = new HashMap<String, Long>();
    var last = new HashMap<String, Long>();
    firsts.forEach(entry -> first.put(entry.event().key(), entry.sequence()));
    taken.forEach(entry -> last.put(entry.event().key(), entry.sequence()));
    assertEquals(first, last, "a repeated event was the last of its key");
    assertTrue(outbox.entries.isEmpty() && delivery.isIdle());
  }

  @Test
  void eventsThatEndTheNodeWaitAndThoseOfOtherAccountsGoOn() throws IOException {
    writeKeys("before", 5);
    write("fatal");
    writeKeys("after", Window.EVENTS_MAX);
    outbox.add(WEBHOOK.id(), MemoryOutbox.event(OTHER, "other"));
    endpoint = entry -> entry.event().key().equals("fatal") ? Integer.parseInt("crash") : 200;
    for (int crash = 0; crash < CrashCounts.CRASHES_MAX; crash++) {
      assertThrows(NumberFormatException.class, () -> runFor(120_000));
      open.clear();
      start();
    }
    runFor(120_000);
    assertTrue(keysTaken().contains("other"));
    assertEquals(6 + Window.EVENTS_MAX, outbox.entries.size());
    assertTrue(reasons.getLast().startsWith(ACCOUNT + " is suspended"), reasons.getLast());

    endpoint = entry -> 200;
    for (var count : crashes.toFile().listFiles()) {
      Files.delete(count.toPath());
    }
    runFor(35_000);
    assertTrue(keysTaken().contains("fatal") && outbox.entries.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"200, 1000", "503, 125000"})
  void crashesSuspendNeitherAHealthyDeliveryNorOneThatWaitsForItsEndpoint(int status, long millis) {
    endpoint = entry -> status;
    for (int crash = 0; crash < 2 * CrashCounts.CRASHES_MAX; crash++) {
      write("key" + crash);
      runFor(millis);
      start();
    }
    endpoint = entry -> 200;
    runFor(0);
    assertEquals(2 * CrashCounts.CRASHES_MAX, Set.copyOf(keysTaken()).size());
  }

  @Test
  void refusedEventsHoldUpOnlyTheirKeys() {
    endpoint = entry -> entry.event().key().startsWith("bad") ? 400 : 200;
    writeKeys("bad", 500);
    write("bad0");
    runFor(60_000);
    write("good");
    runFor(0);
    assertEquals(List.of("good"), keysTaken());
    runFor(1000);
    assertEquals(501, outbox.entries.size());
    assertEquals("it answered with status 400", reasons.getFirst());
  }

  @Test
  void anEndpointThatIsDownIsProbedAndThenGetsEverything() {
    endpoint = entry -> 503;
    writeKeys("key", 30_000);
    runFor(600_000);
    assertTrue(counts.totals().failed() < 650, counts.totals().toString());
    endpoint = entry -> 200;
    runFor(35_000);
    assertEquals(30_000, Set.copyOf(taken).size());
    assertEquals(30_000, counts.totals().delivered());
    assertTrue(outbox.removals.size() <= 35, outbox.removals.size() + " removals");
    assertTrue(outbox.entries.isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "429 | 20 | 20",
        "503 | Thu, 01 Jan 1970 00:01:00 GMT | 60",
        "503 | 999999999999 | 300",
        "503 | -5 | 1",
        "503 | soon | 1",
        "500 | 20 | 1"
      })
  void anOverloadedEndpointGetsThePauseThatItAsksFor(int status, String header, int seconds) {
    retryAfter = header;
    endpoint = entry -> entry.sequence() == 1 ? status : 200;
    writeKeys("key", 2);
    runFor(25);
    endpoint = entry -> 200;
    if (seconds > 1) {
      write("later");
      runFor(seconds * 1000L - 1000);
      assertEquals(List.of("key1"), keysTaken());
    }
    runFor(1000);
    assertTrue(keysTaken().contains("key0"));
  }

  @Test
  void theWindowIsBounded() {
    endpoint = entry -> entry.sequence() == 1 ? 400 : 200;
    IntStream.range(0, Window.EVENTS_MAX).forEach(number -> write("one key"));
    write("beyond");
    runFor(1000);
    assertEquals(List.of(), taken);
    endpoint = entry -> 200;
    runFor(5000);
    assertEquals(Window.EVENTS_MAX + 1, taken.size());
  }

  @Test
  void purgedEventsAreNotSent() {
    endpoint = entry -> 503;
    writeKeys("old", 100);
    runFor(2000);
    outbox.purge(WEBHOOK.id());
    endpoint = entry -> 200;
    write("old1");
    runFor(10_000);
    assertEquals(List.of(101L), taken.stream().map(Entry::sequence).toList());
    assertTrue(delivery.isIdle());
  }

  @Test
  void eventsOfAnAccountThatMayNotSendAreWithheld() {
    outbox.add(WEBHOOK.id(), MemoryOutbox.event("111111111111", "theirs"));
    write("ours");
    runFor(1000);
    assertEquals(List.of("ours"), keysTaken());
    assertEquals(new DeliveryCounts.Totals(1, 0, 1), counts.totals());
    assertTrue(outbox.entries.isEmpty());
  }

  @Test
  void aStopWaitsForAnswersAndAcknowledgesThem() {
    endpoint = entry -> NO_ANSWER_YET;
    write("key");
    runFor(0);
    assertFalse(delivery.finish(now));
    answer(open.getFirst(), 200);
    delivery.finish(now);
    assertTrue(delivery.finish(now));
    assertTrue(outbox.entries.isEmpty());
  }
}
