package coffer.bench.work;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** A sequence of keys for operations. */
sealed interface KeySequence {

  /** Returns the next key to write. */
  String written();

  /** Records a written key. */
  void wrote(String key);

  /** Returns an existing key. */
  String read();

  /** Returns an existing key to delete, and forgets it. */
  String removed();

  /** Returns the number of keys that can be deleted before others must be written. */
  long removable();

  /**
   * A fixed set of keys to read, and another set that is written and then overwritten from its
   * start.
   */
  record Shared(
      String readPrefix, long readable, String writtenPrefix, long writable, AtomicLong next)
      implements KeySequence {
    @Override
    public String written() {
      return writtenPrefix + next.getAndIncrement() % writable;
    }

    @Override
    public void wrote(String key) {
      // Written keys are not read.
    }

    @Override
    public String read() {
      return readPrefix + next.getAndIncrement() % readable;
    }

    @Override
    public String removed() {
      throw new IllegalStateException("shared keys are not deleted");
    }

    @Override
    public long removable() {
      return 0;
    }
  }

  /** The keys of one connection, which no other connection uses. */
  final class Own implements KeySequence {
    private final String prefix;
    private final RandomGenerator random;
    private final List<String> existing = new ArrayList<>();
    private long written;

    Own(String prefix, RandomGenerator random) {
      this.prefix = prefix;
      this.random = random;
    }

    @Override
    public String written() {
      return prefix + written++;
    }

    @Override
    public void wrote(String key) {
      existing.add(key);
    }

    @Override
    public String read() {
      return existing.get(random.nextInt(existing.size()));
    }

    @Override
    public String removed() {
      int at = random.nextInt(existing.size());
      var key = existing.get(at);
      existing.set(at, existing.getLast());
      existing.removeLast();
      return key;
    }

    @Override
    public long removable() {
      return existing.size();
    }
  }
}
