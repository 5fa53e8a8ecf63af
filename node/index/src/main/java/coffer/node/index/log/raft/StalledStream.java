package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * The end of a stream of entries that is open, but on which no acknowledgement arrives any more.
 *
 * <p>Heartbeats have a stream of their own, so Ratis takes such a follower for healthy, and would
 * go on using the stream for good. Once it is cancelled, Ratis opens another.
 *
 * <p>For the thread of the follower's appender.
 */
final class StalledStream {
  /** Longer than a busy disk takes to flush. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(8);

  /** A follower that answers no heartbeats is down, and a new stream would not help. */
  private static final long SILENCE_MAX_MS = 2_000;

  private static final Field STREAMS =
      RatisInternals.field(GrpcLogAppender.class, "appendLogRequestObserver");
  private static final List<Field> ENTRIES_AND_HEARTBEATS =
      List.of(
          RatisInternals.field(STREAMS.getType(), "appendLog"),
          RatisInternals.field(STREAMS.getType(), "heartbeat"));

  private boolean waiting;
  private long matched;
  private long since;

  /** Notes that entries are being sent to a follower that has acknowledged those up to an index. */
  void sending(long matchIndex, long nowNanos) {
    if (!waiting || matchIndex != matched) {
      waiting = true;
      matched = matchIndex;
      since = nowNanos;
    }
  }

  /**
   * Whether to cancel the stream now.
   *
   * @param lastIndex that of the last entry in the leader's log
   * @param silentMs the time since the follower's last answer
   */
  boolean isDue(long matchIndex, long lastIndex, long silentMs, long nowNanos) {
    if (matchIndex >= lastIndex || silentMs > SILENCE_MAX_MS) {
      waiting = false;
    } else if (waiting) {
      sending(matchIndex, nowNanos);
    }
    boolean due = waiting && nowNanos - since >= WAIT_MAX.toNanos();
    waiting &= !due;
    return due;
  }

  static void cancel(GrpcLogAppender appender) {
    var streams = RatisInternals.get(STREAMS, appender);
    if (streams != null) {
      for (var field : ENTRIES_AND_HEARTBEATS) {
        if (RatisInternals.get(field, streams) instanceof StreamObserver<?> stream) {
          stream.onError(new TimeoutException("the follower acknowledges no entries"));
        }
      }
    }
  }
}
