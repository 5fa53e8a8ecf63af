package coffer.node.object.hold;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;

/**
 * A stage that ties a hold to a stream. The end of the stream closes the hold, and the expiry of
 * the hold fails the stream, even one that is waiting for its client.
 */
final class HoldStage<T> extends GraphStage<FlowShape<T, T>> {
  private final Inlet<T> in = Inlet.create("HoldStage.in");
  private final Outlet<T> out = Outlet.create("HoldStage.out");
  private final FlowShape<T, T> shape = FlowShape.of(in, out);
  private final ReadHolds.Hold hold;

  HoldStage(ReadHolds.Hold hold) {
    this.hold = hold;
  }

  @Override
  public FlowShape<T, T> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic implements InHandler, OutHandler {
    Logic() {
      super(shape);
      setHandlers(in, out, this);
    }

    @Override
    public void preStart() {
      hold.start(this.<Throwable>createAsyncCallback(this::failStage)::invoke);
    }

    @Override
    public void onPull() {
      // After an expiry the failure is on its way, and nothing more may be read.
      if (!hold.hasExpired()) {
        pull(in);
      }
    }

    @Override
    public void onPush() {
      push(out, grab(in));
    }

    @Override
    public void postStop() {
      hold.close();
    }
  }
}
