package coffer.node.index.history;

import coffer.node.runtime.mark.CheckedProperties;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a replica has learned about its group and must remember over restarts. Safe for use by
 * several threads; only {@link #save} blocks.
 */
final class Witnessed {
  private static final Logger LOG = LoggerFactory.getLogger(Witnessed.class);
  private static final String HELD = "held.";
  private static final String FOUND = "found.";
  private static final String TOLD = "told.";
  private static final String ROLLED_BACK = "rolled-back";

  private final Path file;
  private final Map<String, Long> held = new ConcurrentHashMap<>();

  /** Kept apart, so that each side withdraws only its own finding. */
  private final Set<String> found = ConcurrentHashMap.newKeySet();

  private final Set<String> told = ConcurrentHashMap.newKeySet();
  private volatile boolean rolledBack;
  private Properties saved;
  private boolean failing;

  Witnessed(Path file) {
    this.file = file;
    try {
      if (Files.exists(file)) {
        load(CheckedProperties.load(file));
      }
    } catch (IOException | NumberFormatException damaged) {
      LOG.warn(
          "ignoring {}, which is filled again from the other nodes: {}", file, Reason.of(damaged));
    }
    saved = properties();
  }

  private void load(Properties stored) {
    rolledBack = Boolean.parseBoolean(stored.getProperty(ROLLED_BACK));
    for (var name : stored.stringPropertyNames()) {
      var peer = name.substring(name.indexOf('.') + 1);
      if (name.startsWith(HELD)) {
        raise(peer, Long.parseLong(stored.getProperty(name)));
      } else if (name.startsWith(FOUND)) {
        found.add(peer);
      } else if (name.startsWith(TOLD)) {
        told.add(peer);
      }
    }
  }

  private Properties properties() {
    var now = new Properties();
    now.setProperty(ROLLED_BACK, Boolean.toString(rolledBack));
    held.forEach((peer, index) -> now.setProperty(HELD + peer, index.toString()));
    found.forEach(peer -> now.setProperty(FOUND + peer, "true"));
    told.forEach(peer -> now.setProperty(TOLD + peer, "true"));
    return now;
  }

  /** The index up to which another replica is known to have stored committed entries. */
  long held(String peer) {
    return held.getOrDefault(peer, 0L);
  }

  void raise(String peer, long index) {
    held.merge(peer, index, Math::max);
  }

  /** Whether this replica has found that the other has a different history. */
  boolean found(String peer) {
    return found.contains(peer);
  }

  /** Returns whether that is news. */
  boolean setFound(String peer, boolean differs) {
    return differs ? found.add(peer) : found.remove(peer);
  }

  /** As {@link #setFound}, for the finding of the other replica. */
  boolean setTold(String peer, boolean differs) {
    return differs ? told.add(peer) : told.remove(peer);
  }

  boolean differs(String peer) {
    return found.contains(peer) || told.contains(peer);
  }

  List<String> diverged() {
    return Stream.concat(found.stream(), told.stream()).distinct().toList();
  }

  /** Whether this replica went back in time, and has not caught up since. */
  boolean rolledBack() {
    return rolledBack;
  }

  void setRolledBack(boolean now) {
    rolledBack = now;
  }

  /** Forgets all other replicas. */
  void retain(Predicate<String> peers) {
    Stream.of(held.keySet(), found, told).forEach(ids -> ids.removeIf(peers.negate()));
  }

  /** Writes what has changed. Never fails, since a node with a full disk must still serve. */
  synchronized void save() {
    var now = properties();
    try {
      if (!now.equals(saved)) {
        CheckedProperties.write(file, now);
      }
      saved = now;
      failing = false;
    } catch (IOException failed) {
      if (!failing) {
        LOG.warn("cannot write {}, and keeps trying: {}", file, Reason.of(failed));
      }
      failing = true;
    }
  }
}
