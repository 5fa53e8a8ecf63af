package coffer.kms.ring;

import coffer.stage.Reason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The places at which long background tasks stand, so that they go on there after a restart or on
 * another node. They are rows {@code progress/TASK/NAME} of the key ring, which every release
 * replicates. A bookmark only saves work: one that is lost, stale or unreadable makes its task
 * repeat some, so no method fails. Writes block, and make every node flush: save seldom.
 *
 * @param <T> a record that {@link RowCodec} encodes
 */
public final class Bookmarks<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Bookmarks.class);

  private final Optional<KeyRing> ring;
  private final String prefix;
  private final RowCodec<T> codec;

  /**
   * @param ring empty to save nothing
   */
  public Bookmarks(Optional<KeyRing> ring, String task, Class<T> type) {
    this.ring = ring;
    this.prefix = "progress/" + task + "/";
    this.codec = new RowCodec<>(type);
  }

  /** The names of all bookmarks of the task. */
  public List<String> names() {
    return ring.stream()
        .flatMap(rows -> rows.scan(prefix).stream())
        .map(row -> row.id().substring(prefix.length()))
        .toList();
  }

  public Optional<T> find(String name) {
    try {
      return row(name).map(row -> codec.decode(row.value()));
    } catch (IllegalStateException unreadable) {
      return Optional.empty();
    }
  }

  public void save(String name, T bookmark) {
    write(name, codec.encode(bookmark));
  }

  public void remove(String name) {
    if (row(name).isPresent()) {
      write(name, null);
    }
  }

  private Optional<KeyRing.Row> row(String name) {
    return ring.flatMap(rows -> rows.read(prefix + name));
  }

  private void write(String name, byte @Nullable [] value) {
    long version = row(name).map(KeyRing.Row::version).orElse(0L);
    var write = List.of(new KeyRing.Write(prefix + name, version, value));
    try {
      ring.ifPresent(rows -> rows.write(write).toCompletableFuture().join());
    } catch (RuntimeException failed) {
      LOG.info("cannot store {}{}: {}", prefix, name, Reason.of(failed));
    }
  }
}
