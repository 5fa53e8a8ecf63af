package coffer.node.storage;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The invariants that a node has found violated since its start. A violation is a bug in Coffer or
 * an inconsistent index. A failed drive, a slow node or a lost race is never reported here. Safe
 * for use by several threads.
 */
public final class Violations {
  private static final Logger LOG = LoggerFactory.getLogger(Violations.class);

  /** A bug may affect every blob, and the first reports say enough about it. */
  private static final int MESSAGES_MAX = 100;

  private final Set<Invariant> violated = new ConcurrentSkipListSet<>();
  private final Set<String> messages = new LinkedHashSet<>();

  /**
   * Records and logs a violation. The caller must not take the step that it has checked.
   *
   * @param evidence what was found, with ids of blobs and nodes but no names of objects
   * @return an exception with which the caller can end its work
   */
  public synchronized IllegalStateException report(Invariant invariant, String evidence) {
    var message = "invariant violated: " + invariant + ": " + evidence;
    var failure = new IllegalStateException(message);
    boolean isFirst = violated.add(invariant);
    if ((isFirst || messages.size() < MESSAGES_MAX) && messages.add(message)) {
      LOG.error(message, failure);
    }
    return failure;
  }

  public boolean contains(Invariant invariant) {
    return violated.contains(invariant);
  }

  /** The violated invariants, in the order of their declaration. */
  public List<Invariant> invariants() {
    return List.copyOf(violated);
  }

  /** The messages that were logged, the oldest first. */
  public synchronized List<String> messages() {
    return List.copyOf(messages);
  }
}
