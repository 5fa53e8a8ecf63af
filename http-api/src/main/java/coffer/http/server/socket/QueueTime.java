package coffer.http.server.socket;

import org.apache.pekko.stream.Attributes;

/** The time that the first request of a connection has spent in the {@link AcceptQueue}. */
public record QueueTime(long nanos) implements Attributes.Attribute {
  public static final QueueTime NONE = new QueueTime(0);
}
