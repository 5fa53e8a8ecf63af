package coffer.rig.event;

import static coffer.rig.check.Finding.Status.OK;
import static coffer.rig.check.Finding.Status.UNKNOWN;
import static coffer.rig.check.Finding.Status.VIOLATED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.rig.check.Finding;
import coffer.rig.event.Write.Result;
import coffer.rig.history.Subject;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EventChecksTest {
  private static final Subject KEY = new Subject("bucket", "two words+\n");
  private static final List<Write> TWO =
      List.of(put(1, Result.ACKNOWLEDGED), put(2, Result.ACKNOWLEDGED));
  private static final List<StoredVersion> BOTH = List.of(stored(2, 0), stored(1, 1));

  /** Each call ends before the one with the next number begins. */
  private static Write put(int n, Result result) {
    return new Write(KEY, Write.PUT, result, "r" + n, "v" + n, "e" + n, 10L * n, 10L * n + 5);
  }

  private static StoredVersion stored(int n, int age) {
    return new StoredVersion(KEY, "v" + n, false, age, "", "");
  }

  private static Delivery event(int n, int sequence) {
    return new Delivery(KEY, Write.PUT, "r" + n, "v" + n, "e" + n, "%016X".formatted(sequence));
  }

  private static EventChecks checks(
      List<Write> writes, List<StoredVersion> stored, Delivery... deliveries) {
    return new EventChecks("webhook", writes, stored, List.of(deliveries));
  }

  @Test
  void duplicatesAreAllowed() {
    var checks = checks(TWO, BOTH, event(1, 1), event(2, 2), event(1, 1));
    assertEquals(
        List.of(OK, OK, OK, OK),
        Stream.of(checks.complete(), checks.truthful(), checks.sequenced(), checks.inOrder())
            .map(Finding::status)
            .toList());
  }

  @Test
  void acknowledgedWriteNeedsItsOwnEvent() {
    assertEquals(VIOLATED, checks(TWO, List.of(), event(1, 1)).complete().status());
    var otherEtag = new Delivery(KEY, Write.PUT, "r2", "v2", "e1", "2");
    assertEquals(VIOLATED, checks(TWO, BOTH, event(1, 1), otherEtag).complete().status());
  }

  @Test
  void onlySlowCopyMayLackItsVersionId() {
    var event = new Delivery(KEY, Write.COPY, "r1", "v1", "e1", "1");
    var stored = List.of(stored(1, 0));
    assertEquals(OK, checks(copyWithoutVersion(12), stored, event).complete().status());
    assertEquals(VIOLATED, checks(copyWithoutVersion(12), List.of()).complete().status());
    assertEquals(VIOLATED, checks(copyWithoutVersion(9), stored, event).complete().status());
  }

  private static List<Write> copyWithoutVersion(int seconds) {
    long nanos = Duration.ofSeconds(seconds).toNanos();
    return List.of(new Write(KEY, Write.COPY, Result.ACKNOWLEDGED, "r1", "", "e1", 0, nanos));
  }

  @Test
  void writeWithoutAnswerNeedsAnEventIfItIsStored() {
    var writes = List.of(put(1, Result.ACKNOWLEDGED), put(2, Result.UNKNOWN));
    assertEquals(OK, checks(writes, List.of(stored(1, 0)), event(1, 1)).complete().status());
    assertEquals(VIOLATED, checks(writes, BOTH, event(1, 1)).complete().status());
  }

  @Test
  void runWithoutWritesProvesNothing() {
    assertEquals(UNKNOWN, checks(List.of(), List.of()).complete().status());
  }

  @Test
  void inventedEventsAreFound() {
    var refused = List.of(put(1, Result.REFUSED));
    assertEquals(VIOLATED, checks(refused, BOTH, event(1, 1)).truthful().status());
    assertEquals(VIOLATED, checks(TWO, BOTH, event(3, 3)).truthful().status());
    assertEquals(VIOLATED, checks(TWO, BOTH, event(1, 1), event(1, 3)).truthful().status());
  }

  @Test
  void sequencersFollowCallsAndVersions() {
    assertEquals(VIOLATED, checks(TWO, List.of(), event(1, 2), event(2, 1)).sequenced().status());
    assertEquals(VIOLATED, checks(List.of(), BOTH, event(1, 2), event(2, 1)).sequenced().status());
    assertEquals(VIOLATED, checks(TWO, BOTH, event(1, 1), event(2, 1)).sequenced().status());
  }

  @Test
  void overtakingIsFound() {
    assertEquals(VIOLATED, checks(TWO, BOTH, event(2, 2), event(1, 1)).inOrder().status());
  }

  @Test
  void inboxDecodesKeysAndKeepsWhatItCannotRead() {
    var message =
        """
        {"Records":[{"eventName":"ObjectCreated:Put","responseElements":{"x-amz-request-id":"r1"},
        "s3":{"bucket":{"name":"bucket"},"object":{"key":"two+words%2B%0A","versionId":"v1",
        "eTag":"e1","sequencer":"0000000000000001"}}}]}\
        """;
    var inbox = new Inbox();
    Stream.of(message, "{\"Event\":\"s3:TestEvent\"}", "{}", "<", message.replace("+", " "))
        .forEach(inbox::accept);
    assertEquals(List.of(event(1, 1)), inbox.deliveries());
    assertEquals(3, inbox.unreadable().size());
  }
}
