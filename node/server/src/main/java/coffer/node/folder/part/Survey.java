package coffer.node.folder.part;

import coffer.node.peer.SuccessorIds;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What was found in the parts of a data folder, and what follows from it. Pure.
 *
 * @param store the id of the cluster, by the folder's identity
 * @param served whether a node has served the folder, by other evidence than records
 */
record Survey(String store, String node, List<Found> found, boolean served) {
  /**
   * @param lacks a file that the part always has once it was opened, if that is absent
   * @param damaged whether it has a record that cannot be read
   */
  record Found(Part part, Optional<String> lacks, Optional<PartRecord> record, boolean damaged) {}

  Survey {
    found = List.copyOf(found);
  }

  /** The latest record of this node; empty in a new folder, and in one of an earlier release. */
  Optional<PartRecord> newest() {
    return found.stream()
        .flatMap(each -> each.record.stream())
        .filter(this::isOwn)
        .max(Comparator.comparingLong(record -> record.round().number()));
  }

  private boolean isOwn(PartRecord record) {
    return record.owner().store().equals(store) && record.owner().node().equals(node);
  }

  /** The parts that are known to have had a record. */
  Set<Part> recorded() {
    return newest().map(PartRecord::parts).orElse(Set.of()).stream()
        .filter(this::covers)
        .collect(Collectors.toSet());
  }

  /** Whether the part was looked at. */
  boolean covers(Part part) {
    return found.stream().anyMatch(each -> each.part == part);
  }

  List<Flaw> flaws() {
    return found.stream().flatMap(each -> flaw(each).stream()).toList();
  }

  private Optional<Flaw> flaw(Found found) {
    var part = found.part;
    var foreign = found.record.filter(record -> !isOwn(record)).map(PartRecord::owner);
    if (foreign.isPresent() && !isInherited(part, foreign.get())) {
      return Optional.of(new Flaw.Foreign(part, foreign.get().store(), foreign.get().node()));
    }
    if (found.lacks.isPresent() && required().contains(part)) {
      return Optional.of(new Flaw.Missing(part, found.lacks.get()));
    }
    if (!recorded().contains(part)) {
      return Optional.empty();
    }
    if (found.record.isEmpty()) {
      return Optional.of(found.damaged ? new Flaw.Damaged(part) : new Flaw.Unrecorded(part));
    }
    var round = found.record.get().round();
    var newest = newest().orElseThrow().round();
    return round.reaches(newest)
        ? Optional.empty()
        : Optional.of(new Flaw.Older(part, round.millis(), newest.millis()));
  }

  /** A node that has never had a chunk store may take over that of its predecessor. */
  private boolean isInherited(Part part, PartRecord.Owner owner) {
    return part == Part.CHUNKS
        && !recorded().contains(part)
        && owner.store().equals(store)
        && SuccessorIds.related(node, owner.node());
  }

  /** A key service has no chunks; {@link StoreParts#mayLackChunks} covers them without records. */
  private Set<Part> required() {
    var required = EnumSet.noneOf(Part.class);
    required.addAll(recorded());
    if (served) {
      required.addAll(Set.of(Part.KEYS, Part.LOG, Part.INDEX));
    }
    newest().ifPresent(record -> required.removeAll(record.givenUp()));
    return required;
  }

  boolean lacks(Part part) {
    return found.stream().anyMatch(each -> each.part == part && each.lacks.isPresent());
  }
}
