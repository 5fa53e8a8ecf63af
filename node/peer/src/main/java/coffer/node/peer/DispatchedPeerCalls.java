package coffer.node.peer;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntFunction;

/**
 * The calls to other nodes with continuations on an executor: each answer is handed over to its
 * threads at once, and callers' continuations run there. Those of status and control calls do not
 * queue behind requests there.
 */
public final class DispatchedPeerCalls implements PeerCalls {
  private final PeerCalls calls;
  private final Executor threads;

  /**
   * @param threads if they refuse, continuations run on the thread that received the answer
   */
  public DispatchedPeerCalls(PeerCalls calls, Executor threads) {
    this.calls = calls;
    this.threads = threads;
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    return call(to, path, body, timeout, byte[]::new);
  }

  @Override
  public CompletionStage<byte[]> call(
      Member to, String path, byte[] body, Duration timeout, IntFunction<byte[]> array) {
    var traffic = PeerTraffic.of(path);
    if (traffic == PeerTraffic.STATUS || traffic == PeerTraffic.CONTROL) {
      return calls.call(to, path, body, timeout, array);
    }
    var answer = new CompletableFuture<byte[]>();
    calls
        .call(to, path, body, timeout, array)
        .whenComplete(
            (answered, failure) -> {
              Runnable resume =
                  failure == null
                      ? () -> answer.complete(answered)
                      : () -> answer.completeExceptionally(failure);
              try {
                threads.execute(resume);
              } catch (RejectedExecutionException stopping) {
                resume.run();
              }
            });
    return answer;
  }

  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout)
      throws IOException {
    return calls.open(to, path, body, timeout);
  }

  @Override
  public boolean reachable(Member member) {
    return calls.reachable(member);
  }

  @Override
  public long lastAbsence(Member member) {
    return calls.lastAbsence(member);
  }

  @Override
  public Contact contact(Member member) {
    return calls.contact(member);
  }
}
