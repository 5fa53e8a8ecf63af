package coffer.bench.work;

/**
 * A combination of work, object size and number of connections.
 *
 * @param bytes size of an object
 * @param connections number of connections, with one request in flight on each
 */
public record Case(Work work, long bytes, int connections) {
  @Override
  public String toString() {
    return "%s %s, %d connection%s"
        .formatted(work.word(), ByteSize.text(bytes), connections, connections == 1 ? "" : "s");
  }
}
