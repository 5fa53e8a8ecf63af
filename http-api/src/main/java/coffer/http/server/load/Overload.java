package coffer.http.server.load;

/**
 * The state of a node whose requests wait long for admission, or are refused.
 *
 * @param waiting the requests that wait now
 * @param refused the requests that got SlowDown since this overload began
 */
public record Overload(Cause cause, int waiting, long refused) {

  /** What keeps the node from admitting more. */
  public enum Cause {
    CPU("CPU"),
    /** Requests are slow although the processors have time left. */
    STORAGE("the latency of drives or other nodes"),
    MEMORY("the memory for transfers"),
    CONNECTIONS("the number of connections");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    /** The words that follow "limited by". */
    public String text() {
      return text;
    }
  }
}
