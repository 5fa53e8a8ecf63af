package coffer.lab.gateway;

import java.time.Duration;

/** What a {@link TrafficRule} does to a request. */
public sealed interface Effect {

  /**
   * The request arrives later.
   *
   * @param jitter greatest further delay; each request has its own
   */
  record Latency(Duration delay, Duration jitter) implements Effect {}

  /** All requests of the rule share a line of so many bytes a second in each direction. */
  record Bandwidth(long bytesPerSecond) implements Effect {
    public Bandwidth {
      if (bytesPerSecond < 1) {
        throw new IllegalArgumentException("a bandwidth must be at least one byte per second");
      }
    }
  }

  /**
   * Packets of requests and responses are lost, and sent again by TCP.
   *
   * @param share from 0 to 1
   */
  record Loss(double share) implements Effect {}

  /** The request is carried out, but the connection is reset before the answer. */
  record ResetBeforeAnswer() implements Effect {}

  /** The connection is reset in the middle of the object, sent or received. */
  record ResetInBody() implements Effect {}

  /** S3 answers with an error and does not carry out the request. */
  record Answer(ServiceError error) implements Effect {}

  /** Only calls of this service are affected: it refuses them because they come too fast. */
  record Throttled(Service service) implements Effect {}

  /**
   * The request does not arrive, and nobody answers. If the fault ends before the client gives up,
   * the request goes on.
   *
   * @param atMost time after which the connection is reset
   */
  record NoAnswer(Duration atMost) implements Effect {
    public static final NoAnswer LASTING = new NoAnswer(Duration.ofMinutes(5));
  }

  /**
   * Sessions of directory buckets end early, with the error AccessDenied.
   *
   * @param after age of a session, counted from its first request
   */
  record SessionsEnd(Duration after) implements Effect {}
}
