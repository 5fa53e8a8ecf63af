package coffer.http.server.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A stream stage that tells an {@link AdmittedTransfer} whether a body waits for the store or the
 * client.
 */
final class TimedBody extends GraphStage<FlowShape<ByteString, ByteString>> {
  /**
   * A transfer that waits for a place still moves a piece so often, or its client would give up.
   */
  private static final Duration RETURN_WAIT_MAX = Duration.ofSeconds(1);

  private final Inlet<ByteString> in = Inlet.create("TimedBody.in");
  private final Outlet<ByteString> out = Outlet.create("TimedBody.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final AdmittedTransfer transfer;
  private final boolean fromClient;
  private final boolean toClient;

  private TimedBody(AdmittedTransfer transfer, boolean fromClient, boolean toClient) {
    this.transfer = transfer;
    this.fromClient = fromClient;
    this.toClient = toClient;
  }

  static TimedBody upload(AdmittedTransfer transfer) {
    return new TimedBody(transfer, true, false);
  }

  static TimedBody download(AdmittedTransfer transfer) {
    return new TimedBody(transfer, false, true);
  }

  static TimedBody copy(AdmittedTransfer transfer) {
    return new TimedBody(transfer, false, false);
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {
    private static final String CHECK = "check";
    private static final String PROCEED = "proceed";

    private @Nullable CompletableFuture<?> awaited;

    /** A download begins by waiting for the client to take the head of the response. */
    private boolean withClient = toClient;

    private Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              if (transfer.returned().isDone()) {
                proceed();
              } else {
                report(0, false);
                scheduleOnce(PROCEED, RETURN_WAIT_MAX);
              }
            }

            @Override
            public void onPush() {
              var bytes = grab(in);
              report(bytes.size(), toClient);
              push(out, bytes);
            }
          });
    }

    @Override
    public void preStart() {
      report(0, withClient);
    }

    private void proceed() {
      report(0, fromClient);
      pull(in);
    }

    private void report(int moved, boolean forClient) {
      withClient = forClient;
      transfer.progress(moved, forClient);
      var returned = transfer.returned();
      if (!returned.isDone() && returned != awaited) {
        awaited = returned;
        var wake = createAsyncCallback((Done _) -> onReturned());
        returned.whenComplete((_, _) -> wake.invoke(Done.done()));
      }
      if (forClient && transfer.needsChecks() && !isTimerActive(CHECK)) {
        scheduleOnce(CHECK, AdmittedTransfer.CHECK_INTERVAL);
      }
    }

    private void onReturned() {
      if (isTimerActive(PROCEED)) {
        cancelTimer(PROCEED);
        proceed();
      } else {
        report(0, withClient);
      }
    }

    @Override
    public void onTimer(Object timer) {
      if (timer.equals(PROCEED)) {
        proceed();
      } else {
        report(0, withClient);
      }
    }

    @Override
    public void postStop() {
      transfer.progress(0, false);
    }
  }
}
