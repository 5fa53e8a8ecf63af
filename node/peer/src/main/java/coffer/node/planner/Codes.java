package coffer.node.planner;

import coffer.node.peer.placement.Code;
import coffer.node.planner.Domains.Kind;
import coffer.node.planner.Topology.Node;
import coffer.node.runtime.Count;
import java.util.Optional;
import java.util.stream.IntStream;

/** The choice of a code, from the configured zones, nodes and drives. */
final class Codes {
  private static final Code TWO_ONE = new Code(2, 1);
  private static final Code TWO_TWO = new Code(2, 2);
  private static final Code THREE_TWO = new Code(3, 2);
  private static final Code THREE_THREE = new Code(3, 3);
  private static final Code FOUR_TWO = new Code(4, 2);
  private static final Code FIVE_FOUR = new Code(5, 4);
  private static final Code EIGHT_THREE = new Code(8, 3);

  private Codes() {}

  static Optional<Code> choose(Domains domains, Coding coding, Optional<Code> current) {
    return switch (coding) {
      case Coding.Off _ -> Optional.empty();
      case Coding.Fixed(var code) when refusal(domains, code).isEmpty() -> Optional.of(code);
      case Coding.Fixed _, Coding.Automatic _ ->
          current
              .filter(code -> isWorthKeeping(domains, code) || savesNeededRoom(domains, code))
              .or(() -> automatic(domains));
    };
  }

  static Optional<Code> automatic(Domains domains) {
    int count = domains.staying();
    if (count >= FOUR_TWO.width()) {
      // One domain more than shards, as a spare.
      return Optional.of(count > EIGHT_THREE.width() ? EIGHT_THREE : FOUR_TWO);
    }
    var drives = domains.each(Node::stayingDrives);
    if (domains.kind() != Kind.DRIVE) {
      if (count == 2) {
        return Optional.of(TWO_TWO).filter(code -> domains.fit(drives, 2) >= code.width());
      }
      // These two leave a shard to spare when a domain is lost.
      if (domains.fit(drives, FIVE_FOUR.parity() - 1) >= FIVE_FOUR.width()) {
        return Optional.of(FIVE_FOUR);
      }
      if (count == 3 && domains.fit(drives, THREE_THREE.parity() - 1) >= THREE_THREE.width()) {
        return Optional.of(THREE_THREE);
      }
    }
    return switch (count) {
      case 5 -> Optional.of(THREE_TWO);
      case 4 -> Optional.of(TWO_TWO);
      case 3 -> Optional.of(TWO_ONE).filter(_ -> domains.kind() == Kind.DRIVE);
      default -> Optional.empty();
    };
  }

  /** A new code rewrites all data, which one zone or node more or less does not always merit. */
  private static boolean isWorthKeeping(Domains domains, Code code) {
    if (domains.kind() == Kind.DRIVE) {
      return false;
    }
    int count = domains.staying();
    if (code.equals(EIGHT_THREE)) {
      return count == code.width();
    }
    if (code.equals(THREE_THREE)) {
      return (count == 4 || count == 5)
          && domains.fit(domains.each(Node::stayingDrives), 2) >= code.width()
          && !automatic(domains).equals(Optional.of(FIVE_FOUR));
    }
    return code.equals(TWO_TWO) && automatic(domains).equals(Optional.of(THREE_TWO));
  }

  /** Whether the code still keeps the promise, and the data would not fit in the automatic one. */
  private static boolean savesNeededRoom(Domains domains, Code code) {
    var next =
        automatic(domains)
            .map(other -> Shape.ofShards(domains, other))
            .orElseGet(() -> Shape.ofCopies(domains, Optional.empty()));
    double growth = (double) (next.width() * code.data()) / (next.needed() * code.width());
    double rawBytes = growth * (double) domains.topology().usedBytes();
    return growth > 1
        && refusal(domains, code).isEmpty()
        && Tables.lowestFill(domains, next, rawBytes) > Tables.FILL_TO_RETURN;
  }

  static Optional<String> refusal(Domains domains, Code code) {
    var drives = domains.each(Node::stayingDrives);
    int all = IntStream.of(drives).sum();
    if (all < code.width()) {
      return Optional.of(
          "%s needs a drive for each of its %d shards, and there %s only %s"
              .formatted(code, code.width(), all == 1 ? "is" : "are", Count.of(all, "drive")));
    }
    int fit = domains.fit(drives, Shape.ofShards(domains, code).domainMax());
    if (fit >= code.width()) {
      return Optional.empty();
    }
    var unit = domains.kind() == Kind.ZONE ? "zone" : "node";
    return Optional.of(
        "%s would not survive the loss of a %s: each may hold at most %s, so %s can take only %d of %d"
            .formatted(
                code,
                unit,
                Count.of(code.parity(), "shard"),
                Count.of(domains.staying(), unit),
                fit,
                code.width()));
  }
}
