package coffer.rig.workload;

import coffer.rig.history.Condition;
import coffer.rig.history.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A bucket with a few keys that all clients use. After a limited number of operations the keys are
 * replaced by new ones, so that the history of each key stays short enough to check.
 */
final class TestBucket {
  private static final int KEYS = 5;

  /** Limit of operations on a group of keys; with the listings, each key then has about 100. */
  private static final int USES_MAX = 320;

  /** The prefix of keys that are written before the load, and then only read at the end. */
  private static final String STILL = "still/";

  /** The prefix of keys that only the bucket's steady writer changes. */
  static final String STEADY = "steady/";

  private final String bucket;
  private final boolean directory;
  private final String encryption;
  private final List<String> groups = new ArrayList<>();
  private final Map<Subject, Condition.IfMatch> seen = new ConcurrentHashMap<>();
  private int uses;

  /**
   * @param encryption expected in responses: {@code AES256} or {@code aws:kms}
   */
  TestBucket(String bucket, boolean directory, String encryption) {
    this.bucket = bucket;
    this.directory = directory;
    this.encryption = encryption;
    groups.add(group(0));
  }

  private static String group(int number) {
    return "g%05d/".formatted(number);
  }

  String bucket() {
    return bucket;
  }

  /** Whether it is a directory bucket of the zone or, for an empty name, a general purpose one. */
  boolean belongsTo(String zone) {
    return zone.isEmpty() ? !directory : bucket.endsWith("--" + zone + "--x-s3");
  }

  boolean isDirectory() {
    return directory;
  }

  String encryption() {
    return encryption;
  }

  /** Returns the prefix of the current keys and counts a use. */
  synchronized String use() {
    if (++uses > USES_MAX) {
      uses = 0;
      groups.add(group(groups.size()));
    }
    return groups.getLast();
  }

  /** Returns the prefix of the current keys, for a read, which is not counted. */
  synchronized String current() {
    return groups.getLast();
  }

  /** Returns all prefixes used so far. */
  synchronized List<String> groups() {
    return Stream.concat(Stream.of(STILL, STEADY), groups.stream()).toList();
  }

  /** Returns the keys that the load leaves alone. */
  List<Subject> stillKeys() {
    return IntStream.range(0, KEYS).mapToObj(number -> key(STILL, number)).toList();
  }

  Subject key(String group, int number) {
    return new Subject(bucket, group + "k" + number % KEYS);
  }

  int draw(Random random) {
    return random.nextInt(KEYS);
  }

  /** Returns all keys of these prefixes. */
  List<Subject> keys() {
    var keys = new ArrayList<Subject>();
    for (var group : groups()) {
      for (int number = 0; number < KEYS; number++) {
        keys.add(key(group, number));
      }
    }
    return keys;
  }

  /** Records that a client has seen a version of a key. */
  void saw(Subject key, long value, String etag) {
    seen.put(key, new Condition.IfMatch(value, etag));
  }

  /** Returns the last version that a client has seen, which may no longer exist. */
  Optional<Condition.IfMatch> lastSeen(Subject key) {
    return Optional.ofNullable(seen.get(key));
  }
}
