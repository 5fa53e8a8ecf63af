package coffer.bench.limit;

import coffer.bench.turn.ServerProcesses;
import coffer.bench.turn.Side;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import coffer.bench.work.PreparedTarget;
import java.io.IOException;
import java.util.List;

/**
 * The limit of the client, measured with the same requests against a stub server in this process.
 */
public final class ClientCeiling implements AutoCloseable {
  private final StubServer server;
  private final Side side;

  /**
   * @param template the target whose requests are used
   */
  public ClientCeiling(Target template) throws IOException {
    server = new StubServer();
    var target = template.at("ceiling", List.of(server.endpoint()));
    side =
        new Side(
            new PreparedTarget(target, TrustedCertificates.ofJvm()), ServerProcesses.of(List.of()));
  }

  /** Returns the stub server as a side to measure. */
  public Side side() {
    return side;
  }

  /**
   * Measures the limit in operations/s.
   *
   * @param seconds duration of a turn; there are at least three
   */
  public double rate(Case testCase, Load load, int seconds)
      throws IOException, InterruptedException {
    return PeakTurn.of(side, testCase, load, seconds).rate();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
