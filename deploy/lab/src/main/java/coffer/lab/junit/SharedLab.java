package coffer.lab.junit;

import coffer.lab.Lab;
import coffer.lab.LabSetup;
import coffer.lab.LocalLab;
import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.Reason;
import coffer.lab.control.LabRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A lab in this JVM that the classes of a test run share, in a temporary folder. */
record SharedLab(LocalLab running, LabRecord record, Path folder) implements RunningLab {

  /** The way to this class for {@link LabStart}, which finds it by its name. */
  static final class InThisJvm implements Starter {
    @Override
    public RunningLab start(LabKind kind, Path installation)
        throws IOException, InterruptedException {
      var setup = new LabSetup(kind.strict(), kind.region(), kind.zoneIds(), kind.config());
      var product = ProductCommand.of(installation);
      var folder = Files.createTempDirectory("coffer-lab-");
      var record = new LabRecord(folder.resolve("requests.jsonl"));
      var settings =
          new LocalLab.Settings(kind.topology(), folder.resolve("lab"), product, 0, SEED);
      try {
        return new SharedLab(LocalLab.start(settings, record.observers(), setup), record, folder);
      } catch (IOException failed) {
        record.close();
        var logs = settings.folder().resolve("logs");
        throw new IOException(Reason.of(failed) + "; the logs are kept in " + logs, failed);
      }
    }
  }

  @Override
  public Lab lab() {
    return running;
  }

  @Override
  public void close() throws IOException {
    running.close();
    record.close();
    FolderTree.delete(folder);
  }
}
