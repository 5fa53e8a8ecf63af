package coffer.simulation;

import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The arguments of a simulation, each of the form {@code name=value}. The manual lists them. */
record Options(Map<String, String> values) {
  private static final Set<String> NAMES =
      Set.of("seeds", "nodes", "zones", "index", "faults", "steps", "bugs", "shorten", "log");

  static Options parse(List<String> arguments) {
    var values = new TreeMap<String, String>();
    for (var argument : arguments) {
      var sides = argument.split("=", 2);
      if (sides.length != 2 || !NAMES.contains(sides[0])) {
        throw new IllegalArgumentException(
            argument + " is not NAME=VALUE for one of " + new TreeSet<>(NAMES));
      }
      values.put(sides[0], sides[1]);
    }
    return new Options(values);
  }

  List<Long> seeds() {
    return numbers(values.getOrDefault("seeds", "1"));
  }

  /** The seeds take turns with the listed numbers. */
  OptionalInt number(String name, long seed) {
    return Stream.ofNullable(values.get(name))
        .map(Options::numbers)
        .mapToInt(listed -> listed.get(Math.floorMod(seed, listed.size())).intValue())
        .findFirst();
  }

  List<Fault> faults(Optional<PastBug> bug) {
    if ("all".equals(values.get("faults"))) {
      return List.of(Fault.values());
    }
    return values.containsKey("faults")
        ? words("faults").map(Fault::valueOf).toList()
        : bug.map(PastBug::faults).orElse(List.of(Fault.values()));
  }

  /**
   * @param random is used for nothing else, so that a seed without index nodes keeps its path
   */
  IndexPlan index(RandomGenerator random) {
    var any = random.nextInt(3) > 0 ? IndexPlan.FIRST : IndexPlan.LATER;
    boolean bySeed = random.nextInt(3) == 0 && bugs().isEmpty();
    boolean byFaults =
        !"all".equals(values.get("faults"))
            && words("faults").map(Fault::valueOf).anyMatch(Fault::needsIndexNodes);
    return switch (values.getOrDefault("index", bySeed || byFaults ? "on" : "off")) {
      case "off" -> IndexPlan.OFF;
      case "on" -> any;
      case "first" -> IndexPlan.FIRST;
      case "later" -> IndexPlan.LATER;
      default -> throw new IllegalArgumentException("index must be on, off, first or later");
    };
  }

  boolean includesStep(long number) {
    return !values.containsKey("steps") || numbers(values.get("steps")).contains(number);
  }

  List<PastBug> bugs() {
    return "all".equals(values.get("bugs"))
        ? List.of(PastBug.values())
        : words("bugs").map(PastBug::valueOf).toList();
  }

  /** How many further runs may be spent on shortening a failure. */
  int shorteningRuns() {
    return Integer.parseInt(values.getOrDefault("shorten", "20"));
  }

  boolean printsLog() {
    return switch (values.getOrDefault("log", "off")) {
      case "on" -> true;
      case "off" -> false;
      default -> throw new IllegalArgumentException("log must be on or off");
    };
  }

  /** The arguments for JVMs that each run so many of the seeds. A search for bugs stays in one. */
  List<List<String>> batches(int seedsMax) {
    var batches = new ArrayList<List<String>>();
    int size = bugs().isEmpty() ? seedsMax : seeds().size();
    for (var seeds :
        seeds().stream().map(Object::toString).gather(Gatherers.windowFixed(size)).toList()) {
      var batch = new TreeMap<>(values);
      batch.put("seeds", String.join(",", seeds));
      batches.add(batch.entrySet().stream().map(Object::toString).toList());
    }
    return batches;
  }

  /** The arguments that repeat one run, with its log. */
  String replaying(Scenario scenario, Optional<PastBug> bug) {
    var replay = new TreeMap<>(values);
    var steps = scenario.steps().stream().map(step -> String.valueOf(step.number())).toList();
    replay.put("seeds", String.valueOf(scenario.seed()));
    replay.put("steps", steps.isEmpty() ? "0" : String.join(",", steps));
    replay.putAll(Map.of("shorten", "0", "log", "on"));
    bug.ifPresent(one -> replay.put("bugs", one.name()));
    return replay.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }

  private Stream<String> words(String name) {
    return Stream.ofNullable(values.get(name)).flatMap(list -> Stream.of(list.split(",")));
  }

  /** Parses a list such as {@code 1,4-7}. */
  private static List<Long> numbers(String list) {
    var numbers = new ArrayList<Long>();
    for (var range : list.split(",")) {
      var ends = Stream.of(range.split("-", 2)).map(Long::valueOf).toList();
      if (ends.getFirst() > ends.getLast()) {
        throw new IllegalArgumentException("the range " + range + " is empty");
      }
      LongStream.rangeClosed(ends.getFirst(), ends.getLast()).forEach(numbers::add);
    }
    return numbers;
  }
}
