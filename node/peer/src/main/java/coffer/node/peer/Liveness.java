package coffer.node.peer;

import java.time.Duration;

/**
 * The failure detector for one node. A call that is late says little, since it may wait for a disk
 * or a leader. So it only causes probes, which the node answers at once, and any answer to any call
 * ends the doubt. Safe for use by several threads.
 */
final class Liveness {
  /** The wait for any answer after which the node is probed. */
  static final Duration PROBE_AFTER = Duration.ofMillis(400);

  /** The wait for any answer after which the node is silent; three probes were due by then. */
  static final Duration SILENT_AFTER = Duration.ofSeconds(2);

  private static final Duration PROBE_PAUSE = Duration.ofMillis(600);

  private volatile Contact contact = Contact.ANSWERING;

  /** Whether anything was sent since the last answer. */
  private volatile boolean awaited;

  private volatile boolean answered;

  // Guarded by this.
  private Duration silence = Duration.ZERO;
  private Duration nextProbe = PROBE_AFTER;
  private long absences;

  Contact contact() {
    return contact;
  }

  /** A number that changes whenever the node stops answering. */
  synchronized long lastAbsence() {
    return absences;
  }

  /** A call has begun, or has ended without an answer. */
  void awaitAnswer() {
    if (!awaited) {
      awaited = true;
    }
  }

  /** The node has answered, whatever it said. */
  void answered() {
    if (!answered || awaited || contact != Contact.ANSWERING) {
      synchronized (this) {
        answered = true;
        awaited = false;
        contact = Contact.ANSWERING;
      }
    }
  }

  /** A connection could not be made, for another reason than time. */
  synchronized void refused() {
    contact = Contact.REFUSING;
    absences++;
    awaited = true;
  }

  /**
   * Lets time pass, and returns whether a probe is due.
   *
   * @param awake for how long this node ran since the last tick
   * @param busy whether calls are in progress
   */
  synchronized boolean tick(Duration awake, boolean busy) {
    if (answered || !(awaited || busy)) {
      answered = false;
      silence = Duration.ZERO;
      nextProbe = PROBE_AFTER;
      return false;
    }
    silence = silence.plus(awake);
    if (contact == Contact.ANSWERING && silence.compareTo(SILENT_AFTER) >= 0) {
      contact = Contact.SILENT;
      absences++;
    }
    if (silence.compareTo(nextProbe) < 0) {
      // A refused probe costs nothing, and a node that has started should be used soon.
      return contact == Contact.REFUSING;
    }
    nextProbe = silence.plus(PROBE_PAUSE);
    return true;
  }

  /** For how long an answer has been awaited, without the pauses of this node. */
  synchronized Duration silence() {
    return silence;
  }
}
