package coffer.rig.workload;

import coffer.rig.history.Condition;
import coffer.rig.history.Operation;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.util.List;
import java.util.Random;

/** A client that makes a random sequence of operations, one after the other. */
final class Client {
  private final List<TestBucket> spaces;
  private final Requests requests;
  private final Random random;

  Client(List<TestBucket> spaces, Requests requests, Random random) {
    this.spaces = spaces;
    this.requests = requests;
    this.random = random;
  }

  /** Makes a random operation. */
  Operation step() {
    var space = spaces.get(random.nextInt(spaces.size()));
    var group = space.use();
    int number = space.draw(random);
    var key = space.key(group, number);
    int percent = random.nextInt(100);
    if (percent < 22) {
      return requests.put(space, key, ValueSizes.draw(random), Condition.NONE);
    } else if (percent < 29) {
      return requests.put(space, key, ValueSizes.draw(random), Condition.IF_ABSENT);
    } else if (percent < 37) {
      return withVersion(
          space, key, version -> requests.put(space, key, ValueSizes.draw(random), version));
    } else if (percent < 61) {
      return requests.get(space, key);
    } else if (percent < 69) {
      return requests.head(space, key);
    } else if (percent < 76) {
      return requests.delete(key, Condition.NONE);
    } else if (percent < 80) {
      return withVersion(space, key, version -> requests.delete(key, version));
    } else if (percent < 92) {
      var to = space.key(group, number + 1 + random.nextInt(3));
      boolean rename = space.isDirectory() && percent < 86;
      return withVersion(space, key, version -> move(space, key, to, version, rename));
    } else if (percent < 93) {
      return requests.multipart(space, key, ValueSizes.drawMultipart(random));
    } else {
      return requests.list(new Subject(space.bucket(), group), 1 + random.nextInt(6));
    }
  }

  /** Reads a random key that is currently in use. */
  Operation read() {
    var space = spaces.get(random.nextInt(spaces.size()));
    var group = space.current();
    int percent = random.nextInt(100);
    var key = space.key(group, space.draw(random));
    if (percent < 75) {
      return requests.get(space, key);
    }
    return percent < 90
        ? requests.head(space, key)
        : requests.list(new Subject(space.bucket(), group), 1 + random.nextInt(6));
  }

  private Operation move(
      TestBucket space, Subject from, Subject to, Condition.IfMatch version, boolean rename) {
    return rename
        ? requests.rename(space, from, to, version)
        : requests.copy(space, from, to, version);
  }

  private interface Versioned {
    Operation call(Condition.IfMatch version);
  }

  /** Makes a call with the last seen version of a key, or reads the key if there is none. */
  private Operation withVersion(TestBucket space, Subject key, Versioned call) {
    return space.lastSeen(key).map(call::call).orElseGet(() -> requests.get(space, key));
  }

  /** Whether the call got a response, so that the client continues without a pause. */
  static boolean wasAnswered(Operation operation) {
    return !(operation.outcome() instanceof Outcome.Unknown)
        && !(operation.outcome() instanceof Outcome.Refused);
  }
}
