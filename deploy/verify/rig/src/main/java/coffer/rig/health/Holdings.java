package coffer.rig.health;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the drives hold, and the search for the loss that hurts most. Pure.
 *
 * @param pieces the ids of the copies and shards on each drive that is there
 * @param index the drives with a leader's index, or with a standalone node's index or mirror
 */
public record Holdings(Topology topology, Map<DriveId, List<String>> pieces, Set<DriveId> index) {

  /**
   * Drives that fail together.
   *
   * @param zones those that fail as zones, so that their directory buckets need not be served
   */
  public record Loss(List<DriveId> drives, Set<String> zones) {}

  /**
   * The numbers of blobs that a loss leaves unreadable or with no piece to spare, and of indexes
   * that it takes.
   */
  private record Harm(Loss loss, long unreadable, long atRisk, long indexes) {
    static final Comparator<Harm> ORDER =
        Comparator.comparingLong(Harm::unreadable)
            .thenComparingLong(Harm::atRisk)
            .thenComparingLong(Harm::indexes);
  }

  /**
   * Returns the worst loss within a figure that allows some. Chance picks the unit, and breaks
   * ties.
   */
  Loss worst(Claim.Figure figure, RandomGenerator random) {
    var units = new ArrayList<Stream<Loss>>();
    if (figure.zones() > 0) {
      units.add(losses(drive -> drive.node().zone(), figure.zones()).map(Holdings::ofZones));
    }
    if (figure.nodes() > 0) {
      units.add(losses(DriveId::node, figure.nodes()));
    }
    // Otherwise the loss of as many nodes includes these drives.
    if (figure.drives() > figure.nodes()) {
      units.add(losses(drive -> drive, figure.drives()));
    }
    var losses = new ArrayList<>(units.get(random.nextInt(units.size())).toList());
    Collections.shuffle(losses, random);
    var before = copiesWithout(List.of());
    before.values().removeIf(copies -> copies == 0);
    return losses.stream()
        .map(loss -> harm(loss, before.keySet()))
        .max(Harm.ORDER)
        .orElseThrow()
        .loss();
  }

  private static Loss ofZones(Loss loss) {
    return new Loss(
        loss.drives(),
        loss.drives().stream().map(drive -> drive.node().zoneName()).collect(Collectors.toSet()));
  }

  private Stream<Loss> losses(Function<DriveId, Object> unit, int count) {
    var units =
        topology.nodes().stream()
            .flatMap(node -> topology.drivesOf(node).stream())
            .filter(pieces::containsKey)
            .collect(Collectors.groupingBy(unit, LinkedHashMap::new, Collectors.toList()));
    return unions(List.copyOf(units.values()), Math.min(count, units.size()))
        .map(drives -> new Loss(drives, Set.of()));
  }

  private static Stream<List<DriveId>> unions(List<List<DriveId>> units, int count) {
    if (count == 0) {
      return Stream.of(List.of());
    }
    return IntStream.range(0, units.size())
        .boxed()
        .flatMap(
            last ->
                unions(units.subList(0, last), count - 1)
                    .map(
                        others ->
                            Stream.concat(others.stream(), units.get(last).stream()).toList()));
  }

  private Harm harm(Loss loss, Set<String> blobs) {
    var after = copiesWithout(loss.drives());
    var left = blobs.stream().map(blob -> after.getOrDefault(blob, 0)).toList();
    return new Harm(
        loss,
        Collections.frequency(left, 0),
        Collections.frequency(left, 1),
        loss.drives().stream().filter(index::contains).count());
  }

  private Map<String, Integer> copiesWithout(List<DriveId> lost) {
    var suffixes = new HashMap<String, List<String>>();
    pieces.entrySet().stream()
        .filter(drive -> !lost.contains(drive.getKey()))
        .flatMap(drive -> drive.getValue().stream())
        .forEach(
            id ->
                suffixes
                    .computeIfAbsent(id.substring(0, Witnesses.BLOB_DIGITS), _ -> new ArrayList<>())
                    .add(id.substring(Witnesses.BLOB_DIGITS)));
    var copies = new HashMap<String, Integer>();
    suffixes.forEach(
        (blob, own) -> copies.put(blob, Truth.Copies.of(Integer.MAX_VALUE, own).live()));
    return copies;
  }
}
