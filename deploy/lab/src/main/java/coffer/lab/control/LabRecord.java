package coffer.lab.control;

import coffer.lab.LocalLab;
import coffer.lab.cluster.RootClient;
import coffer.lab.fault.InjectedFault;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestListener;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.report.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** The record of a lab since its start, and the pages that show it. */
public final class LabRecord implements AutoCloseable {
  private static final int FAULTS_MAX = 10_000;
  private static final Duration HOLD_MAX = Duration.ofSeconds(30);

  private final Recorder recorder;
  private final RequestHold hold = new RequestHold(HOLD_MAX);
  private final TreeMap<Integer, InjectedFault> faults = new TreeMap<>();

  /**
   * @param requests file with a line for each attempt of a request
   */
  public LabRecord(Path requests) throws IOException {
    this.recorder = new Recorder(requests);
  }

  /** Returns the receivers for the start of the lab. */
  public LocalLab.Observers observers() {
    return new LocalLab.Observers(
        new Requests(), this::changed, lab -> new LabPages(lab, recorder, hold, this::faults));
  }

  private final class Requests implements RequestListener {
    @Override
    public void arrived(String client) {
      if (!client.startsWith(RootClient.USER_AGENT)) {
        hold.pass();
      }
    }

    @Override
    public void reset() {
      hold.end();
      recorder.restart("Lab");
    }

    @Override
    public void begun() {
      recorder.begun();
    }

    @Override
    public void completed(RequestRecord attempt, Execution execution) {
      recorder.completed(attempt, execution);
    }
  }

  private synchronized void changed(InjectedFault fault) {
    recorder.changed(fault);
    faults.put(fault.number(), fault);
    if (faults.size() > FAULTS_MAX) {
      faults.pollFirstEntry();
    }
  }

  private synchronized List<InjectedFault> faults() {
    return List.copyOf(faults.values());
  }

  /** Writes the rest of the requests. */
  @Override
  public void close() throws IOException {
    recorder.close();
  }
}
