package coffer.lab.control;

import coffer.lab.LocalLab;
import coffer.lab.fault.InjectedFault;
import coffer.lab.report.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** The record of a lab since its start, and the pages that show it. */
public final class LabRecord implements AutoCloseable {
  private static final int FAULTS_MAX = 10_000;

  private final Recorder recorder;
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
        recorder, this::changed, lab -> new LabPages(lab, recorder, this::faults));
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
