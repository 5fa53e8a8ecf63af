package coffer.simulation.standin;

import coffer.http.server.HttpServer;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.stage.StageFailure;
import java.io.EOFException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node's port for clients, without HTTP. Each request runs on a thread of the node's process. */
public final class ClientPort implements HttpServer.Bound {
  private final SimulatedProcess process;
  private final List<CompletableFuture<?>> inProgress = new ArrayList<>();
  private boolean open = true;

  /** What the node does for a client. */
  public interface Request<T> {
    T serve(SimulatedProcess node) throws Exception;
  }

  ClientPort(SimulatedProcess process) {
    this.process = process;
  }

  /** The answer fails if the request throws an exception, or the node stops first. */
  public <T> CompletableFuture<T> send(Request<T> request) {
    var answer = new CompletableFuture<T>();
    inProgress.add(answer);
    process.spawn(
        () -> {
          try {
            if (open) {
              answer.complete(request.serve(process));
            }
          } catch (Exception failed) {
            answer.completeExceptionally(StageFailure.cause(failed));
          }
          inProgress.removeIf(CompletableFuture::isDone);
        });
    return answer;
  }

  public boolean isOpen() {
    return open;
  }

  @Override
  public int port() {
    return 9000;
  }

  @Override
  public void disableKeepAlive() {}

  @Override
  public CompletionStage<Void> terminate(Duration hardDeadline) {
    close();
    return CompletableFuture.completedStage(null);
  }

  void close() {
    open = false;
    List.copyOf(inProgress)
        .forEach(answer -> answer.completeExceptionally(new EOFException("the node has stopped")));
  }
}
