package coffer.metrics;

/**
 * A receiver of the time until each answer began, in nanoseconds. It is called on the path of the
 * request, so it must cost next to nothing.
 */
public interface LatencyListener {
  /** Of GetObject or HeadObject. */
  default void read(long nanos) {}

  /** Of PutObject or UploadPart, with a body of so many bytes. */
  default void upload(long bytes, long nanos) {}

  /** Of any other request, but those for the server's health. */
  default void other(long nanos) {}
}
