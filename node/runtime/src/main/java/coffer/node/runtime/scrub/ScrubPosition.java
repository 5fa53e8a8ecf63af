package coffer.node.runtime.scrub;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How far a scrub has come. Dates are in ms since 1970. Ages count only the time in which the node
 * ran: one that was switched off has not fallen behind, and no jump of the clock counts. Its text
 * is one line: {@code 1}, the age, the last pass's four numbers, and during a pass its three
 * numbers and the name, or {@code -} for none.
 *
 * @param ageMs since the last pass ended, or the first start
 * @param last zeros before the first has ended
 */
record ScrubPosition(long ageMs, Ended last, Optional<Pass> pass) {
  static final ScrubPosition NEW = new ScrubPosition(0, new Ended(0, 0, 0, 0), Optional.empty());

  private static final String NUMBER = " ([0-9]{1,18})";
  private static final Pattern TEXT =
      Pattern.compile("1%s(?:%s ([!-~]{1,8000}))?\n".formatted(NUMBER.repeat(5), NUMBER.repeat(3)));

  /**
   * A pass that is under way.
   *
   * @param done see {@link ScrubPlan#weight}
   * @param after the last item that was read
   */
  record Pass(long begunAt, long ranMs, long done, Optional<String> after) {}

  /** A pass that has read everything. */
  record Ended(long begunAt, long endedAt, long ranMs, long bytes) {}

  ScrubPosition older(long millis) {
    return new ScrubPosition(
        ageMs + millis,
        last,
        pass.map(now -> new Pass(now.begunAt, now.ranMs + millis, now.done, now.after)));
  }

  ScrubPosition begun(long now) {
    return new ScrubPosition(ageMs, last, Optional.of(new Pass(now, 0, 0, Optional.empty())));
  }

  ScrubPosition past(String name, long weight) {
    return new ScrubPosition(
        ageMs,
        last,
        pass.map(now -> new Pass(now.begunAt, now.ranMs, now.done + weight, Optional.of(name))));
  }

  ScrubPosition ended(long now, long bytes) {
    var whole = pass.orElseThrow();
    return new ScrubPosition(
        0, new Ended(whole.begunAt, now, whole.ranMs, bytes), Optional.empty());
  }

  String text() {
    var text = new StringBuilder("1");
    append(text, ageMs, last.begunAt, last.endedAt, last.ranMs, last.bytes);
    pass.ifPresent(
        now -> {
          append(text, now.begunAt, now.ranMs, now.done);
          text.append(' ').append(now.after.orElse("-"));
        });
    return text.append('\n').toString();
  }

  private static void append(StringBuilder text, long... numbers) {
    for (long number : numbers) {
      text.append(' ').append(number);
    }
  }

  /** Empty for any other text than {@link #text} gives. */
  static Optional<ScrubPosition> parse(String text) {
    var fields = TEXT.matcher(text);
    if (!fields.matches()) {
      return Optional.empty();
    }
    var numbers = new long[8];
    for (int i = 0; i < numbers.length && fields.group(i + 1) != null; i++) {
      numbers[i] = Long.parseLong(fields.group(i + 1));
    }
    var pass =
        Optional.ofNullable(fields.group(9))
            .map(name -> Optional.of(name).filter(after -> !after.equals("-")))
            .map(after -> new Pass(numbers[5], numbers[6], numbers[7], after));
    return Optional.of(
        new ScrubPosition(
            numbers[0], new Ended(numbers[1], numbers[2], numbers[3], numbers[4]), pass));
  }
}
