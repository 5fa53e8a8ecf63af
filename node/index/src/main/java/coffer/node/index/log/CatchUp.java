package coffer.node.index.log;

import java.io.IOException;

/** The way by which a replica gets past entries that its leader has purged, on both sides. */
public interface CatchUp {
  /** Keeps nothing, and leaves all to {@link LogGroup.SnapshotSource}. */
  CatchUp NONE =
      new CatchUp() {
        @Override
        public void beforePurge(long index) {}

        @Override
        public boolean run(String leader, long needed, Entries into) {
          return false;
        }
      };

  /** A receiver of committed entries, in the order of the log. */
  @FunctionalInterface
  interface Entries {
    /**
     * @param entry as {@link LogApplier#apply} takes it
     */
    void accept(LogPosition at, byte[] entry) throws IOException;
  }

  /** Called before the entries up to {@code index} may be purged here. Blocks briefly. */
  void beforePurge(long index);

  /**
   * Brings the state machine to the entry {@code needed}, or further. Blocks until it is there or
   * the thread is interrupted. A call after a failure goes on where that one stopped.
   *
   * @param leader the id of the group's leader
   * @param into applies entries to the state machine
   * @return false when the other replicas can only send a {@link LogGroup.SnapshotSource snapshot}
   */
  boolean run(String leader, long needed, Entries into) throws IOException;
}
