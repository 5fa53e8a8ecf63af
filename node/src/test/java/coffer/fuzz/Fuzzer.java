package coffer.fuzz;

import coffer.http.auth.sigv4.AwsChunkedTarget;
import coffer.http.auth.sigv4.SignedChunksTarget;
import coffer.http.s3.form.FormTarget;
import coffer.http.server.FramingTarget;
import coffer.node.backup.format.BackupTarget;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Objects;

/** The entry point of Jazzer, which {@code deploy/bin/fuzz} starts for one target at a time. */
public final class Fuzzer {
  /** By the name of their folder of seeds in {@code src/test/resources/fuzz}. */
  static final Map<String, FuzzTarget> TARGETS =
      Map.of(
          "aws-chunked",
          new AwsChunkedTarget(),
          "backup",
          new BackupTarget(),
          "form",
          new FormTarget(),
          "framing",
          new FramingTarget(),
          "manifest",
          new ManifestTarget(),
          "policy",
          new PolicyTarget(),
          "row",
          new RowTarget(),
          "signed-chunks",
          new SignedChunksTarget(),
          "xml",
          new XmlTarget());

  /** What an input of up to 16 KiB may allocate, including garbage. */
  static final long ALLOCATED_BYTES_MAX = 32 << 20;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private Fuzzer() {}

  /** Jazzer itself limits the time. */
  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    check(Objects.requireNonNull(TARGETS.get(System.getProperty("coffer.fuzz"))), input);
  }

  /** As {@link FuzzTarget#accepts}, but fails if that allocates too much. */
  static boolean check(FuzzTarget target, byte[] input) throws Exception {
    long allocated = 0;
    // The first attempt may have loaded classes.
    for (int attempt = 0; attempt < 2; attempt++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      boolean accepted = target.accepts(input.clone());
      allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
      if (allocated <= ALLOCATED_BYTES_MAX) {
        return accepted;
      }
    }
    throw new AssertionError(input.length + " bytes of input have allocated " + allocated);
  }
}
