package coffer.node.cluster.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.peer.route.WireJson;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TracerTest {
  private static final TraceFilter ALL = new TraceFilter(null, null, 0, false);
  private static final long MS = 1_000_000;

  private long now;
  private final Tracer tracer = new Tracer("aaaaaaaa00", () -> now);

  private AnsweredRequest request(String key, int status, long ms) {
    return new AnsweredRequest(
        "ID",
        Instant.EPOCH,
        "PutObject",
        Optional.of("photos"),
        Optional.of(key),
        "127.0.0.1",
        status,
        Optional.empty(),
        0,
        0,
        Duration.ofMillis(ms),
        new Timeline(() -> now));
  }

  private static CompletableFuture<String> call(AnsweredRequest request, Step step) {
    var call = new CompletableFuture<String>();
    RequestScope.call(
        new RequestScope("ID", request.timeline()), () -> Span.begin(step).watch(call));
    return call;
  }

  private List<TraceEvent> later(Tracer.Subscription subscription) {
    now += Tracer.QUIET.toNanos();
    return subscription.poll();
  }

  private static List<String> text(List<TraceEvent> events) {
    return events.stream().flatMap(one -> TraceText.lines(one, ZoneOffset.UTC).stream()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "photos, , 0, 1",
    "photo, , 0, 0",
    ", 404, 0, 1",
    ", '200,4xx', 0, 1",
    ", '440,400,5xx', 0, 0",
    ", , 50, 1",
    ", , 51, 0",
    "photos, 404, 51, 0"
  })
  void allConditionsMustHold(String bucket, String status, long minMs, int shown) {
    try (var subscription = tracer.subscribe(new TraceFilter(bucket, status, minMs, false))) {
      tracer.answered(request("k", 404, 50));
      assertEquals(shown, later(subscription).size());
    }
  }

  @ParameterizedTest
  @CsvSource({"a/b, , 0", "'', , 0", ", 4x, 0", ", '404,', 0", ", 600, 0", ", , -1"})
  void conditionThatNoRequestMeetsIsRefused(String bucket, String status, long minMs) {
    assertThrows(
        IllegalArgumentException.class, () -> new TraceFilter(bucket, status, minMs, false));
  }

  @Test
  void fastRequestWaitsForTheRemoteDriveThatItsQuorumOvertook() {
    try (var subscription = tracer.subscribe(new TraceFilter(null, null, 200, false))) {
      var request = request("k", 200, 5);
      var peer = call(request, Step.ofPeer("bbbbbbbb00", "chunks"));
      tracer.answered(request);
      assertEquals(List.of(), later(subscription));
      now += 280 * MS;
      request.timeline().add(Step.ofDrive("bbbbbbbb00", "/mnt/b", "write"), 290 * MS, false, false);
      peer.complete("");
      assertEquals(
          List.of(
              "00:00:00.000 aaaaaaaa ID 200 5.0ms 127.0.0.1  PutObject photos/k",
              "    slowest: drive /mnt/b on bbbbbbbb write 290ms (overtaken)",
              "    peer bbbbbbbb chunks 300ms (overtaken) | drive /mnt/b on bbbbbbbb write 290ms"
                  + " (overtaken)"),
          text(later(subscription)));
    }
  }

  @Test
  void callThatHangsIsShownInTimeAndHoldsNoOtherRequestBack() {
    try (var subscription = tracer.subscribe(ALL)) {
      var request = request("hangs", 200, 5);
      var _ = call(request, Step.ofDrive("", "data", "read"));
      tracer.answered(request);
      tracer.answered(request("other", 200, 5));
      assertTrue(text(later(subscription)).getFirst().endsWith("other"));
      now = Tracer.OVERTAKEN_MAX.toNanos();
      assertEquals(
          "    slowest: drive data on aaaaaaaa read 3000ms (unfinished)",
          text(subscription.poll()).get(1));
    }
  }

  @Test
  void peerIsBlamedIfItsDriveWasFast() {
    var request = request("k", 200, 100);
    request.timeline().add(Step.ofPeer("b", "chunks"), 90 * MS, false, false);
    request.timeline().add(Step.ofDrive("b", "data", "write"), 2 * MS, false, false);
    assertEquals("peer", request.event("a").slowest().orElseThrow().step());
    assertEquals(Optional.empty(), request("k", 200, 100).event("a").slowest());
  }

  @Test
  void slowReaderLosesRequestsWithACountAndOthersLoseNone() {
    try (var slow = tracer.subscribe(ALL);
        var prompt = tracer.subscribe(ALL)) {
      for (int sent = 0; sent < Tracer.WAITING_MAX + 7; sent++) {
        tracer.answered(request("k", 200, 1));
        assertEquals(1, later(prompt).size());
      }
      var events = later(slow);
      assertEquals(Tracer.WAITING_MAX + 1, events.size());
      assertEquals(new TraceEvent.Dropped("aaaaaaaa00", 7), events.getLast());
      assertEquals(List.of(), later(slow));
    }
  }

  @Test
  void requestsOfOtherNodesAreLimitedToo() {
    var inbox = new Inbox();
    var event = request("k", 200, 1).event("b");
    Stream.generate(() -> event).limit(Tracer.WAITING_MAX + 2).forEach(one -> inbox.add("b", one));
    inbox.add("b", new TraceEvent.Dropped("b", 5));
    assertEquals(new TraceEvent.Dropped("b", 7), inbox.take().getLast());
    assertEquals(List.of(), inbox.take());
  }

  @Test
  void subscribersAreLimitedAndTheLastSwitchesTimingOff() {
    assertFalse(tracer.isOn());
    var all = Stream.generate(() -> tracer.subscribe(ALL)).limit(Tracer.SUBSCRIBERS_MAX).toList();
    assertEquals(503, assertThrows(AdminException.class, () -> tracer.subscribe(ALL)).status());
    assertTrue(tracer.isOn());
    all.forEach(Tracer.Subscription::close);
    assertFalse(tracer.isOn());
  }

  @Test
  void keysStayText() {
    var event = request("\u001b[2J\n\u009b\u202e\u007fü", 200, 1).event("a");
    assertTrue(
        text(List.of(event)).getFirst().endsWith("/\\u{1b}[2J\\u{a}\\u{9b}\\u{202e}\\u{7f}ü"));
    var json = TraceText.json(event);
    assertTrue(json.chars().allMatch(unit -> unit >= ' ' && unit < 0x7f), json);
    assertEquals(event, WireJson.parse(json.getBytes(StandardCharsets.UTF_8), TraceEvent.class));
  }

  private static LatencyReport.Calls calls(String name, double meanMs) {
    return new LatencyReport.Calls(name, "write", 2, meanMs, meanMs, false);
  }

  private static List<String> start(LatencyReport.Node... nodes) {
    return text(List.of(new TraceEvent.Start(List.of("a"), LatencyReport.of(List.of(nodes)))));
  }

  @ParameterizedTest
  @CsvSource({"300, 2, true", "19, 0.1, false", "300, 100, false"})
  void driveIsSlowOnlyBesideFasterOnes(double one, double other, boolean slow) {
    var lines =
        start(
            new LatencyReport.Node("a", List.of(calls("data", one)), List.of(), null),
            new LatencyReport.Node("b", List.of(calls("data", other)), List.of(), null));
    assertEquals(slow ? 2 : 1, lines.size());
    assertEquals(slow, lines.getLast().contains("drive data on a: write 300ms on average"));
  }

  @Test
  void peerThatIsSlowForAllIsNotComparedWithItself() {
    var lines =
        start(
            new LatencyReport.Node("a", List.of(), List.of(calls("c", 90), calls("b", 1)), null),
            new LatencyReport.Node("b", List.of(), List.of(calls("c", 80)), null),
            new LatencyReport.Node("d", List.of(), List.of(calls("c", 70)), null));
    assertEquals(3, lines.stream().filter(line -> line.contains("peer c, called by")).count());
  }
}
