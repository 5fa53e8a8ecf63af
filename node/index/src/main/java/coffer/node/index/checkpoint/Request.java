package coffer.node.index.checkpoint;

import coffer.node.peer.PeerPath;
import coffer.node.peer.route.RequestCodec;
import coffer.node.peer.route.StreamRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a replica asks of the one that it catches up from, as the path {@code
 * /snapshot/v2/<request>/<group>}.
 */
sealed interface Request {
  StreamRoute<ForGroup> ROUTE =
      new StreamRoute<>(
          PeerPath.CHECKPOINT,
          RequestCodec.inPath(ForGroup::tail, ForGroup::parse),
          Duration.ofSeconds(30));

  /** A request with the group that it is about. */
  record ForGroup(Request request, String group) {
    private String tail() {
      return request.encode() + "/" + group;
    }

    private static ForGroup parse(String tail) {
      int slash = tail.indexOf('/');
      return new ForGroup(
          decode(tail.substring(0, slash)).orElseThrow(), tail.substring(slash + 1));
    }
  }

  /**
   * For an {@link Offer}; the answer is empty if the caller could not verify the rows.
   *
   * @param after the checkpoint must include a later entry
   * @param keys the names of the caller's keys
   */
  record Checkpoint(long after, List<String> keys) implements Request {}

  /** For {@link FilePieces} of the offered checkpoint. */
  record File(String fingerprint, long offset) implements Request {}

  /** For an {@link EntryStream}; the caller needs no earlier entries and no checkpoint any more. */
  record Entries(long after) implements Request {}

  /**
   * Says that the caller is still there. The answer is one byte: 1 if it has caught up, and nothing
   * is kept for it any more.
   *
   * @param committed the last entry of its own log; 0 while it installs
   */
  record Renewal(long committed) implements Request {}

  /** Says that the rows of the offered checkpoint are damaged. */
  record Doubt() implements Request {}

  default String encode() {
    return switch (this) {
      case Checkpoint(var after, var keys) -> "checkpoint," + after + "," + String.join(",", keys);
      case File(var fingerprint, var offset) -> "file," + offset + "," + fingerprint;
      case Entries(var after) -> "entries," + after;
      case Renewal(var committed) -> "renewal," + committed;
      case Doubt() -> "doubt,0";
    };
  }

  /** Empty for a malformed request. */
  static Optional<Request> decode(String text) {
    var words = List.of(text.split(",", -1));
    if (words.size() < 2 || !words.get(1).matches("[0-9]{1,18}")) {
      return Optional.empty();
    }
    long number = Long.parseLong(words.get(1));
    var rest = words.subList(2, words.size());
    return switch (words.getFirst()) {
      case "checkpoint" -> Optional.of(new Checkpoint(number, rest));
      case "file" ->
          rest.stream()
              .findFirst()
              .filter(Offer.FINGERPRINT.asMatchPredicate())
              .map(fingerprint -> new File(fingerprint, number));
      case "entries" -> Optional.of(new Entries(number));
      case "renewal" -> Optional.of(new Renewal(number));
      case "doubt" -> Optional.of(new Doubt());
      default -> Optional.empty();
    };
  }
}
