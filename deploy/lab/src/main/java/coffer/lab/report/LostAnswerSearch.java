package coffer.lab.report;

import coffer.lab.gateway.Content;
import coffer.lab.gateway.Execution;
import coffer.lab.report.LostAnswer.Applied;
import coffer.lab.report.WrittenObjects.Name;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The search for changes whose answer was lost, and for what the program made of each. */
final class LostAnswerSearch {
  /** The same bytes in the same folder, which is a key up to its last slash. */
  private record Bytes(String bucket, String folder, Content content) {
    static Optional<Bytes> of(SeenAttempt write) {
      var key = write.call().key();
      var folder = key.substring(0, key.lastIndexOf('/') + 1);
      return write
          .content()
          .filter(content -> content.size() > 0)
          .map(content -> new Bytes(write.call().bucket(), folder, content));
    }
  }

  /** What the program did next, and how often its change has taken effect by that. */
  private record Sequel(String next, Applied applied) {}

  /** A key, split at the last number in its last segment. Zeros may pad the number to any width. */
  private static final Pattern NUMBERED = Pattern.compile("(.*[^0-9]|)(0*[0-9]{1,18})([^0-9/]*)");

  private final Map<Name, ObjectHistory> objects = new HashMap<>();
  private final Map<Bytes, List<SeenAttempt>> writes = new HashMap<>();
  private final Map<Bytes, Integer> acknowledged = new HashMap<>();

  private LostAnswerSearch() {}

  /**
   * Returns the lost answers.
   *
   * @param attempts in the order of their arrival
   * @param end only the answers to attempts before this index are judged
   */
  static List<LostAnswer> in(List<SeenAttempt> attempts, int end) {
    var search = new LostAnswerSearch();
    var places = new int[attempts.size()];
    for (int i = 0; i < places.length; i++) {
      places[i] = search.add(attempts.get(i));
    }
    var found = new ArrayList<LostAnswer>();
    for (int i = 0; i < end; i++) {
      search.object(attempts.get(i)).lostAt(places[i]).map(search::judged).ifPresent(found::add);
    }
    return found;
  }

  /** Returns the place of the attempt in the history of its object. */
  private int add(SeenAttempt attempt) {
    if (attempt.executed() || attempt.execution() == Execution.POSSIBLE) {
      Bytes.of(attempt)
          .ifPresent(
              bytes -> {
                writes.computeIfAbsent(bytes, any -> new ArrayList<>()).add(attempt);
                acknowledged.merge(bytes, attempt.acknowledged() ? 1 : 0, Integer::sum);
              });
    }
    return object(attempt).add(attempt);
  }

  private ObjectHistory object(SeenAttempt attempt) {
    var name = new Name(attempt.call().bucket(), attempt.call().key());
    return objects.computeIfAbsent(name, any -> new ObjectHistory());
  }

  private LostAnswer judged(ObjectHistory.Loss loss) {
    var sequel =
        loss.acknowledged()
            ? afterRetry(loss)
            : sameBytes(loss).or(() -> nextNumber(loss)).orElseGet(() -> sameObject(loss));
    var call = loss.write().call();
    return new LostAnswer(
        call.operation(), call.bucket(), call.key(), loss.refusal(), sequel.next, sequel.applied);
  }

  /** A retry that succeeds does no harm, unless it undoes what another writer did in between. */
  private static Sequel afterRetry(ObjectHistory.Loss loss) {
    return loss.write().call().mayConflict() && loss.overtaken()
        ? new Sequel("sent it again, and so undid a later write", Applied.TWICE)
        : new Sequel("sent it again", Applied.ONCE);
  }

  /**
   * Looks for a later write that has added the same bytes to the object, or stored them beside it.
   */
  private Optional<Sequel> sameBytes(ObjectHistory.Loss loss) {
    var write = loss.write();
    if (loss.nextChange().filter(SeenAttempt::deletes).isPresent()) {
      return Optional.empty();
    }
    var bytes = Bytes.of(write);
    // If two writes of these bytes were acknowledged, the program writes them more than once
    // anyway.
    boolean usual = bytes.map(acknowledged::get).orElse(0) > 1;
    if (usual) {
      return loss.nextChange()
          .filter(next -> next.appends() && next.content().equals(write.content()))
          .map(next -> new Sequel("appended the same bytes, as it often does", Applied.UNCLEAR));
    }
    return bytes.map(writes::get).orElse(List.of()).stream()
        .filter(other -> other.executed() && other.begin().isAfter(write.begin()))
        .filter(other -> other.appends() == other.call().key().equals(write.call().key()))
        .findFirst()
        .map(
            other ->
                other.appends()
                    ? "appended the same bytes again"
                    : "stored the same bytes again as " + other.call().key())
        .map(next -> new Sequel(next, Applied.TWICE));
  }

  /**
   * Looks for a program that was refused a numbered key, as of a log of commits, and took the next
   * number without a look. It cannot know that the write is its own, so it may have written it
   * again.
   */
  private Optional<Sequel> nextNumber(ObjectHistory.Loss loss) {
    var write = loss.write();
    var number = NUMBERED.matcher(write.call().key());
    if (loss.refusal().isEmpty()
        || !loss.creates()
        || loss.reads() > 0
        || loss.nextChange().isPresent()
        || !number.matches()) {
      return Optional.empty();
    }
    var next = Long.toString(Long.parseLong(number.group(2)) + 1);
    var zeros = "0".repeat(Math.max(0, number.group(2).length() - next.length()));
    var key = number.group(1) + zeros + next + number.group(3);
    return Optional.ofNullable(objects.get(new Name(write.call().bucket(), key)))
        .filter(history -> history.isCreatedAfter(write))
        .map(any -> new Sequel("wrote " + key + " without reading it", Applied.UNCLEAR));
  }

  /** Whether the program began its append anew, with a record that may differ only by its time. */
  private static boolean startsOver(ObjectHistory.Loss loss, SeenAttempt append) {
    return !loss.refusal().isEmpty()
        && !loss.shared()
        && loss.write().appends()
        && loss.reads() <= loss.usualReads()
        && append.content().map(Content::size).equals(loss.write().content().map(Content::size));
  }

  private static Sequel sameObject(ObjectHistory.Loss loss) {
    var read = "read it " + times(loss.reads());
    if (loss.nextChange().isEmpty()) {
      var next =
          loss.reads() == 0 ? "neither read nor changed it" : read + " and left it as it was";
      return new Sequel(next, Applied.ONCE);
    }
    var change = loss.nextChange().get();
    boolean same = change.content().isPresent() && change.content().equals(loss.write().content());
    var verb =
        change.deletes()
            ? "deleted it"
            : change.appends() ? "appended other bytes" : same ? "wrote it again" : "replaced it";
    if (loss.reads() == 0) {
      return new Sequel(verb + " without reading it", Applied.ONCE);
    }
    var next = read + " and " + verb;
    if (change.appends() && startsOver(loss, change)) {
      return new Sequel(next + " of the same length", Applied.UNCLEAR);
    }
    return change.deletes() || change.appends() || same || loss.write().deletes()
        ? new Sequel(next, Applied.ONCE)
        : afterReplacement(loss, next);
  }

  /**
   * Judges a program that has read its own write and replaced it. One that starts over reads as
   * often as before any change. One that recognizes its write reads once more, when it begins the
   * next change.
   */
  private static Sequel afterReplacement(ObjectHistory.Loss loss, String next) {
    if (loss.shared()) {
      return new Sequel(next + ", or another of its writers did", Applied.UNCLEAR);
    }
    if (loss.usualReads() == 0) {
      // What was written without a read is no change of an earlier value if the object is new.
      return new Sequel(next, loss.creates() ? Applied.ONCE : Applied.UNCLEAR);
    }
    if (loss.reads() > loss.usualReads()) {
      return new Sequel(next, Applied.ONCE);
    }
    return loss.refusal().isEmpty()
        ? new Sequel(next, Applied.UNCLEAR)
        : new Sequel(next + ", as if its write had failed", Applied.TWICE);
  }

  private static String times(int count) {
    return switch (count) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> count + " times";
    };
  }
}
