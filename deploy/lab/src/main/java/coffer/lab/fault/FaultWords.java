package coffer.lab.fault;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The words of a fault that are not read yet. */
public final class FaultWords {
  private final Topology topology;
  private final List<String> zoneIds;
  private final Deque<String> left;

  FaultWords(Topology topology, List<String> zoneIds, List<String> words) {
    this.zoneIds = zoneIds;
    this.topology = topology;
    this.left = new ArrayDeque<>(words);
  }

  /** Whether another word follows. */
  public boolean more() {
    return !left.isEmpty();
  }

  /**
   * Takes the next word.
   *
   * @param what is missing if there is none
   */
  public String word(String what) {
    if (left.isEmpty()) {
      throw new IllegalArgumentException(what + " is missing");
    }
    return left.removeFirst();
  }

  /** Takes the name of a node, for example {@code z1n1}. */
  public NodeId node() {
    var name = word("a node");
    return topology.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no node "
                        + name
                        + Suggestion.of(
                            name, topology.nodes().stream().map(NodeId::name).toList())));
  }

  /** Takes the name of a drive beside a data folder, for example {@code z1n1d2}. */
  public DriveId drive() {
    return drive(1);
  }

  /** Takes the name of any drive; {@code z1n1d1} holds the objects in a data folder. */
  DriveId anyDrive() {
    return drive(0);
  }

  private DriveId drive(int skipped) {
    var name = word("a drive");
    if (skipped > 0
        && topology.nodes().stream()
            .anyMatch(node -> topology.drivesOf(node).get(0).toString().equals(name))) {
      throw new IllegalArgumentException(
          name + " is a data folder: this fault needs a further drive, which --drives adds");
    }
    var drives =
        topology.nodes().stream()
            .flatMap(node -> topology.drivesOf(node).stream().skip(skipped))
            .toList();
    var advice =
        drives.isEmpty()
            ? ": start the lab with --drives"
            : Suggestion.of(name, drives.stream().map(DriveId::toString).toList());
    return drives.stream()
        .filter(drive -> drive.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no drive " + name + advice));
  }

  /** Takes the name of a zone, or {@code all}. */
  public ZoneName zone() {
    var name = word("a zone");
    int position = topology.zoneNames().indexOf(name);
    // Scenarios with the usual names work in every lab.
    if (position >= 0 && !zoneIds.contains(name)) {
      return new ZoneName(zoneIds.get(position));
    }
    var known = new ArrayList<>(zoneIds);
    known.add(ZoneName.ALL.name());
    if (!known.contains(name)) {
      throw new IllegalArgumentException("there is no zone " + name + Suggestion.of(name, known));
    }
    return new ZoneName(name);
  }

  /** Takes a time, which may be negative. */
  public Duration time() {
    return TimeText.parse(word("a time"));
  }

  /** Takes a time of more than nothing. */
  public Duration delay() {
    var time = time();
    if (time.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException("a delay must be longer than 0s");
    }
    return time;
  }

  /** Takes a share, for example {@code 5%}. */
  public Share share() {
    return Share.parse(word("a share"));
  }

  /** Takes a rate, for example {@code 10MiB/s}. */
  public ByteRate rate() {
    return ByteRate.parse(word("a rate"));
  }
}
