package coffer.accidents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One action of an operator, or one accident. A step that does not suit the state of the server
 * does nothing, so any list of them is a history.
 *
 * @param number picks the key, disk or variant
 */
record Step(Kind kind, int number) {
  /** With how often each is drawn. */
  enum Kind {
    DISKS(0),
    WRITE(14),
    DELETE(6),
    FILL(3),
    FILL_ALL_BUT(2),
    FILL_INODES(1),
    FREE(2),
    ADD(6),
    ADD_FOLDER(1),
    DRAIN(4),
    CODE(4),
    MINIMUM(1),
    UNPLUG(5),
    RETURN(5),
    REPLACE(3),
    REMOVE(2),
    COPY(1),
    SNAPSHOT(1),
    ROLL_BACK(2),
    SWAP(2),
    LATE_MOUNT(2),
    ROT(1),
    RESTART(1),
    WAIT(2),
    SETTLE(3),
    PROBE(6),
    PROBE_STOPPED(2),
    /** Takes one disk more than the status allows, for the test of the test. */
    OVERSTEP(0);

    private final int weight;

    Kind(int weight) {
      this.weight = weight;
    }
  }

  private static final List<Kind> URN =
      Stream.of(Kind.values())
          .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
          .toList();

  /** The kinds that mean little without others around them. */
  private static final Map<Kind, List<Kind>> CONTEXTS =
      Map.of(
          Kind.FILL_ALL_BUT,
              List.of(
                  Kind.SETTLE, Kind.FILL_ALL_BUT, Kind.WRITE, Kind.DRAIN, Kind.SETTLE, Kind.FREE),
          Kind.RETURN, List.of(Kind.UNPLUG, Kind.WRITE, Kind.RETURN),
          Kind.REPLACE, List.of(Kind.UNPLUG, Kind.REPLACE),
          Kind.ROLL_BACK, List.of(Kind.SNAPSHOT, Kind.WRITE, Kind.ROLL_BACK),
          Kind.LATE_MOUNT, List.of(Kind.UNPLUG, Kind.WRITE, Kind.LATE_MOUNT),
          Kind.ROT, List.of(Kind.ROT, Kind.PROBE_STOPPED));

  static List<Step> draw(long seed) {
    var random = new SplittableRandom(seed);
    var steps =
        new ArrayList<>(
            List.of(
                new Step(Kind.DISKS, random.nextInt(1, 7)),
                new Step(Kind.WRITE, 4),
                new Step(Kind.WRITE, random.nextInt(Client.KEYS))));
    for (int left = random.nextInt(3, 11); left > 0; left--) {
      var kind = URN.get(random.nextInt(URN.size()));
      for (var each : CONTEXTS.getOrDefault(kind, List.of(kind))) {
        steps.add(new Step(each, random.nextInt(60)));
      }
    }
    steps.add(new Step(Kind.SETTLE, 0));
    steps.add(new Step(Kind.PROBE, random.nextInt(60)));
    return steps;
  }

  /** Parses {@link #text}. */
  static List<Step> parse(String text) {
    return Stream.of(text.split(","))
        .map(step -> step.strip().split(" "))
        .map(
            words ->
                new Step(
                    Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
                    words.length == 1 ? 0 : Integer.parseInt(words[1])))
        .toList();
  }

  static String text(List<Step> steps) {
    return steps.stream()
        .map(step -> step.kind.name().toLowerCase(Locale.ROOT) + " " + step.number)
        .collect(Collectors.joining(", "));
  }
}
