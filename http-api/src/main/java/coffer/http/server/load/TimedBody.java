package coffer.http.server.load;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * A stream stage that tells a {@link Stopwatch} whether a body waits for the store or the client.
 */
final class TimedBody extends GraphStage<FlowShape<ByteString, ByteString>> {
  private final Inlet<ByteString> in = Inlet.create("TimedBody.in");
  private final Outlet<ByteString> out = Outlet.create("TimedBody.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final Stopwatch watch;
  private final Runnable whenPulled;
  private final Runnable whenPushed;

  private TimedBody(Stopwatch watch, Runnable whenPulled, Runnable whenPushed) {
    this.watch = watch;
    this.whenPulled = whenPulled;
    this.whenPushed = whenPushed;
  }

  static TimedBody fromClient(Stopwatch watch) {
    return new TimedBody(watch, watch::pause, watch::resume);
  }

  static TimedBody toClient(Stopwatch watch) {
    return new TimedBody(watch, watch::resume, watch::pause);
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              whenPulled.run();
              pull(in);
            }

            @Override
            public void onPush() {
              var bytes = grab(in);
              watch.moved(bytes.size());
              whenPushed.run();
              push(out, bytes);
            }
          });
    }

    @Override
    public void postStop() {
      watch.resume();
    }
  }
}
