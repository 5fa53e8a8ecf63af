package coffer.http.auth.admission;

import coffer.http.auth.admission.SlotLease.Wait;
import java.time.Duration;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * A stream stage that passes a body on in slices, each when a {@link Meter} has paid for it. The
 * node does not count the memory of a slow transfer, so this stage reads nothing ahead, and copies
 * bytes that must wait out of the larger array that they may be part of.
 */
final class PacedBody extends GraphStage<FlowShape<ByteString, ByteString>> {
  private static final Duration CHECK_INTERVAL = SlotLease.RELEASE_AFTER.dividedBy(2);
  private static final ByteString EMPTY = ByteString.emptyByteString();

  private enum Timer {
    PAID,
    CHECK
  }

  private final Inlet<ByteString> in = Inlet.create("PacedBody.in");
  private final Outlet<ByteString> out = Outlet.create("PacedBody.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final Meter meter;
  private final SlotLease lease;
  private final Wait sender;
  private final Wait receiver;

  PacedBody(Meter meter, SlotLease lease, Wait sender, Wait receiver) {
    this.meter = meter;
    this.lease = lease;
    this.sender = sender;
    this.receiver = receiver;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic implements InHandler, OutHandler {
    private ByteString rest = EMPTY;

    /** The size of the array behind {@link #rest}; the largest value if it is unknown. */
    private int retainedBytes;

    private int chargedBytes;
    private Wait awaited = receiver;

    private Logic() {
      super(shape);
      setHandler(in, this);
      setHandler(out, this);
    }

    @Override
    public void preStart() {
      waitFor(receiver);
    }

    @Override
    public void onPush() {
      rest = grab(in);
      retainedBytes = Integer.MAX_VALUE;
      onPull();
    }

    @Override
    public void onPull() {
      if (rest.isEmpty()) {
        waitFor(sender);
        pull(in);
        return;
      }
      chargedBytes = Math.min(rest.size(), meter.sliceBytes());
      long nanos = meter.takeBytes(chargedBytes);
      if (nanos == 0) {
        pushCharged();
      } else {
        compactRest();
        waitFor(Wait.RATE);
        scheduleOnce(Timer.PAID, Duration.ofNanos(nanos));
      }
    }

    private void pushCharged() {
      push(out, rest.take(chargedBytes));
      rest = chargedBytes == rest.size() ? EMPTY : rest.drop(chargedBytes);
      compactRest();
      waitFor(receiver);
      if (isClosed(in)) {
        onUpstreamFinish();
      }
    }

    /** Copies again only when half has gone, so that small slices do not multiply the work. */
    private void compactRest() {
      if (rest.size() <= retainedBytes / 2) {
        rest = rest.compact();
        retainedBytes = rest.size();
      }
    }

    private void waitFor(Wait next) {
      awaited = next;
      lease.waitsFor(next);
      if (next == Wait.CLIENT && lease.holdsSlots() && !isTimerActive(Timer.CHECK)) {
        scheduleOnce(Timer.CHECK, CHECK_INTERVAL);
      }
    }

    @Override
    public void onTimer(Object timer) {
      if (timer == Timer.PAID) {
        pushCharged();
      } else {
        waitFor(awaited);
      }
    }

    @Override
    public void onUpstreamFinish() {
      if (rest.isEmpty()) {
        completeStage();
      }
    }
  }
}
