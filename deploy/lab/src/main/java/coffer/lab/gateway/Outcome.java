package coffer.lab.gateway;

/** What became of a request, as far as it is known. Written by the thread that serves it. */
final class Outcome {
  String zone;
  int status;
  String error = "";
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
}
