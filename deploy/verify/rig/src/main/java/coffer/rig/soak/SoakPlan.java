package coffer.rig.soak;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The trials of a soak. Topologies take turns, and each trial has a few random kinds: few, so that
 * they meet each other and none waits long (Groce et al., Swarm testing, 2012). They are drawn from
 * those that had the fewest turns on that topology, and then on any, so that none is left out.
 */
public final class SoakPlan {
  /**
   * One node, a zone of three, and three zones of one; the same with several drives; a zone of
   * four.
   */
  public static final List<Topology> TOPOLOGIES =
      List.of(
          new Topology(1, 1),
          new Topology(1, 3),
          new Topology(3, 1),
          new Topology(1, 1, 6),
          new Topology(1, 3, 3),
          new Topology(3, 1, 3),
          new Topology(1, 4, 3));

  /** The kinds of a soak that names none. */
  public static final List<FaultKind> USUAL_KINDS =
      Stream.of(FaultKind.values()).filter(kind -> !kind.isOnlyByName()).toList();

  /** The test of what can fail, and the faults after which that is most in doubt. */
  public static final List<FaultKind> REDUNDANCY_KINDS =
      List.of(
          FaultKind.CAN_FAIL,
          FaultKind.SNAPSHOT,
          FaultKind.CLONE,
          FaultKind.DATA_FOLDER_LOST,
          FaultKind.NEW_ADDRESSES,
          FaultKind.WIPE,
          FaultKind.DRIVE_LOST,
          FaultKind.RECODE);

  private static final int KINDS_MIN = 2;
  private static final int KINDS_MAX = 5;

  private final Map<Topology, List<FaultKind>> possible;
  private final List<Topology> topologies;
  private final Map<Topology, Map<FaultKind, Integer>> turnsHere = new HashMap<>();
  private final Map<FaultKind, Integer> turns = new EnumMap<>(FaultKind.class);
  private final boolean events;
  private long seed;

  /**
   * @param seed of the first trial; each later one has the next number
   * @param possible for each of the {@link #TOPOLOGIES}, the kinds to draw from
   * @param events whether the trials check events and a second site
   * @throws IllegalArgumentException if there are none
   */
  public SoakPlan(long seed, Map<Topology, List<FaultKind>> possible, boolean events) {
    this.seed = seed;
    this.events = events;
    this.possible = Map.copyOf(possible);
    this.topologies = TOPOLOGIES.stream().filter(topology -> !kindsOf(topology).isEmpty()).toList();
    if (topologies.isEmpty()) {
      throw new IllegalArgumentException("none of these faults can be injected; see rig probe");
    }
  }

  private List<FaultKind> kindsOf(Topology topology) {
    return possible.getOrDefault(topology, List.of());
  }

  /** Returns the next trial. */
  public Trial next() {
    var topology = topologies.get(Math.floorMod(seed, topologies.size()));
    var random = new SplittableRandom(seed);
    var candidates = new ArrayList<>(kindsOf(topology));
    Collections.shuffle(candidates, random);
    var here = turnsHere.computeIfAbsent(topology, _ -> new EnumMap<>(FaultKind.class));
    candidates.sort(
        Comparator.comparing((FaultKind kind) -> here.getOrDefault(kind, 0))
            .thenComparing(kind -> turns.getOrDefault(kind, 0)));
    if (candidates.stream().allMatch(FaultKind.CAN_FAIL::goesWith)) {
      // It tests the repair after the other kinds, so every trial has it.
      candidates.sort(Comparator.comparing(kind -> kind != FaultKind.CAN_FAIL));
    }
    int wanted = random.nextInt(KINDS_MIN, KINDS_MAX + 1);
    var kinds = new ArrayList<FaultKind>();
    for (var kind : candidates) {
      if (kinds.size() < wanted && kinds.stream().allMatch(kind::goesWith)) {
        kinds.add(kind);
        here.merge(kind, 1, Integer::sum);
        turns.merge(kind, 1, Integer::sum);
      }
    }
    Collections.sort(kinds);
    return new Trial(seed++, topology, kinds, events);
  }
}
