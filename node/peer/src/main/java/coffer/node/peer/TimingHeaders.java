package coffer.node.peer;

import coffer.stage.RequestScope;
import coffer.stage.Step;
import coffer.stage.Timeline;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The headers by which a traced request learns of the drives of other nodes. Its calls carry {@link
 * #ASK} with its id, and their answers {@link #TELL} with {@code WORK,NANOS,OUTCOME,DRIVE} for each
 * drive, joined by {@code ;}.
 */
final class TimingHeaders {
  static final String ASK = "Coffer-Trace";
  static final String TELL = "Coffer-Timing";

  /** Below the limit of a line in {@link AnswerHead}. */
  private static final int VALUE_CHARS_MAX = 3_000;

  private static final String FAILED = "failed";
  private static final String UNFINISHED = "unfinished";
  private static final Pattern REQUEST_ID = Pattern.compile("[0-9A-F]{16}");
  private static final Pattern ENTRY =
      Pattern.compile("([a-z]{1,16}),([0-9]{1,15}),([a-z]{1,16}),((?:[\\w.*+-]|%[0-9A-F]{2})*+)");

  private TimingHeaders() {}

  /** The line for the head of a call; empty unless its request is timed. */
  static String ask(@Nullable RequestScope timed) {
    return timed == null ? "" : ASK + ": " + timed.requestId() + "\r\n";
  }

  /** The scope in which to handle a call with this value of {@link #ASK}, if any. */
  static @Nullable RequestScope scope(@Nullable String asked) {
    return asked == null || !REQUEST_ID.matcher(asked).matches()
        ? null
        : new RequestScope(asked, new Timeline(System::nanoTime));
  }

  /** The value of {@link #TELL}; drives beyond its limit are left out. */
  static String tell(Timeline timeline) {
    var value = new StringJoiner(";");
    for (var time : timeline.times()) {
      var outcome =
          time.state() == Timeline.State.UNFINISHED
              ? UNFINISHED
              : time.failures() > 0 ? FAILED : "done";
      var drive = URLEncoder.encode(time.step().drive(), StandardCharsets.UTF_8);
      var entry = String.join(",", time.step().work(), "" + time.nanos(), outcome, drive);
      if (time.step().kind() == Step.Kind.DRIVE
          && value.length() + entry.length() < VALUE_CHARS_MAX) {
        value.add(entry);
      }
    }
    return value.toString();
  }

  /** Adds the drives that a node has told of; skips entries in another form. */
  static void learn(Timeline timeline, String nodeId, String told) {
    for (var text : told.split(";", -1)) {
      var entry = ENTRY.matcher(text);
      if (entry.matches()) {
        var drive = URLDecoder.decode(entry.group(4), StandardCharsets.UTF_8);
        timeline.add(
            Step.ofDrive(nodeId, drive, entry.group(1)),
            Long.parseLong(entry.group(2)),
            entry.group(3).equals(FAILED),
            entry.group(3).equals(UNFINISHED));
      }
    }
  }
}
