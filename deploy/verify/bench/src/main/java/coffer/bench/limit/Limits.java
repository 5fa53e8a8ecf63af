package coffer.bench.limit;

import coffer.bench.turn.Side;
import coffer.bench.wire.Target;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import java.io.IOException;

/** The limits of this machine and of each case. */
public final class Limits implements AutoCloseable {
  private static final int HTTP_SECONDS = 2;

  private final MachineSpeed machine;
  private final boolean signedBodies;
  private final PekkoServerProcess http;

  /**
   * @param template the target whose requests are used
   */
  public Limits(MachineSpeed machine, Target template) throws IOException {
    this.machine = machine;
    this.signedBodies = template.signBodies();
    this.http = new PekkoServerProcess(template);
  }

  /** Returns bare Pekko HTTP as a side to measure. */
  public Side http() {
    return http.side();
  }

  /** Measures a case with bare HTTP and adds the other components. */
  public CaseLimit limitOf(Case testCase, Load load) throws IOException, InterruptedException {
    var best = PeakTurn.of(http(), testCase, load, HTTP_SECONDS);
    var did = new CaseLimit.Http(best.rate(), best.cpuMicros(), best.bytes());
    return CaseLimit.of(testCase, signedBodies, did, machine);
  }

  @Override
  public void close() throws IOException {
    http.close();
  }
}
