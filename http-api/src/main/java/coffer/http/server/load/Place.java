package coffer.http.server.load;

/** An admitted request, which tells its lane whom it waits for and how far it gets. Thread-safe. */
final class Place {
  private static final int STEP_BYTES = 1 << 20;

  private final Lane lane;
  private final Entry entry;
  private boolean withClient;
  private boolean left;
  private long bytes;

  /** Starts with the store at work. */
  Place(Lane lane, Entry entry) {
    this.lane = lane;
    this.entry = entry;
  }

  /**
   * Records progress.
   *
   * @param moved the bytes since the last call
   * @param forClient whether the request waits for its client from now on
   */
  synchronized void waits(long moved, boolean forClient) {
    if (left) {
      return;
    }
    int moreInStore = Boolean.compare(withClient, forClient);
    long steps = (bytes + moved) / STEP_BYTES - bytes / STEP_BYTES;
    withClient = forClient;
    bytes += moved;
    if (moreInStore != 0 || steps > 0) {
      lane.measured(moreInStore, steps);
    }
  }

  /** Gives the place back; further calls do nothing. */
  void leave() {
    long steps;
    synchronized (this) {
      if (left) {
        return;
      }
      waits(0, false);
      left = true;
      steps = bytes < STEP_BYTES ? 1 : 0;
    }
    lane.leave(entry, steps);
  }
}
