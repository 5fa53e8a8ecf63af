package coffer.http.server.load;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/** A stream stage that tells a {@link Place} whether a body waits for the store or the client. */
final class TimedBody extends GraphStage<FlowShape<ByteString, ByteString>> {
  private final Inlet<ByteString> in = Inlet.create("TimedBody.in");
  private final Outlet<ByteString> out = Outlet.create("TimedBody.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final Place place;
  private final boolean fromClient;
  private final boolean toClient;

  private TimedBody(Place place, boolean fromClient, boolean toClient) {
    this.place = place;
    this.fromClient = fromClient;
    this.toClient = toClient;
  }

  static TimedBody upload(Place place) {
    return new TimedBody(place, true, false);
  }

  static TimedBody download(Place place) {
    return new TimedBody(place, false, true);
  }

  static TimedBody copy(Place place) {
    return new TimedBody(place, false, false);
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
              place.waits(0, fromClient);
              pull(in);
            }

            @Override
            public void onPush() {
              var bytes = grab(in);
              place.waits(bytes.size(), toClient);
              push(out, bytes);
            }
          });
    }

    @Override
    public void postStop() {
      place.waits(0, false);
    }
  }
}
