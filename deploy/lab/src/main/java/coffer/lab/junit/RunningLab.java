package coffer.lab.junit;

import coffer.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** A lab that ends with the test run. Before 5.13, JUnit closes only its own kind of resource. */
@SuppressWarnings("deprecation")
interface RunningLab extends AutoCloseable, Store.CloseableResource {
  /** Decides which requests the faults affect, until a test chooses a seed. */
  long SEED = 1;

  /** Starts labs in one of the two ways. */
  interface Starter {
    /**
     * @param installation the folder of an unpacked archive, or a built checkout
     */
    RunningLab start(LabKind kind, Path installation) throws IOException, InterruptedException;
  }

  Lab lab();

  @Override
  void close() throws IOException;
}
