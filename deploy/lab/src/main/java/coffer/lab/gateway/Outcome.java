package coffer.lab.gateway;

/** What became of a request, as far as it is known. Written by the thread that serves it. */
final class Outcome {
  String zone;
  volatile int status;

  /** The status that the node gave, even if a fault kept it from the client; 0 if it gave none. */
  int statusOfNode;

  volatile String error = "";
  String etag = "";
  Change change = Change.NONE;
  long sent;
  long received;

  /**
   * @param zone of the endpoint
   */
  Outcome(String zone) {
    this.zone = zone;
  }

  /** Returns what the node has done with a request that asks for a change. */
  Execution execution() {
    // Long operations may report an error after the status 200.
    boolean hasNoError =
        error.isEmpty()
            || error.equals(RequestRecord.RESET)
            || error.equals(RequestRecord.CLIENT_CLOSED);
    if (statusOfNode >= 200 && statusOfNode < 300 && hasNoError) {
      return Execution.EXECUTED;
    }
    boolean refused = statusOfNode >= 300 && statusOfNode < 500;
    return refused || change.equals(Change.NONE) ? Execution.NONE : Execution.POSSIBLE;
  }
}
