package coffer.http.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The maximum number of concurrent connections, chosen so that stalled clients do not exhaust the
 * heap, which would end the JVM.
 */
final class ConnectionLimit {
  static final int CONNECTIONS_MAX = 16_384;

  private static final int QUEUED_MAX = 4_096;

  /**
   * Heap that a connection may need: two reads of the usual size, a request head, some parsed
   * requests and its stream stages.
   */
  private static final int HEAP_BYTES = 512 * 1024;

  private ConnectionLimit() {}

  /**
   * @param heapBytes maximum heap size
   */
  static int of(long heapBytes) {
    return Math.clamp(heapBytes / HEAP_BYTES, 1, CONNECTIONS_MAX);
  }

  /** The limit for this JVM. */
  static int ofThisProcess() {
    return of(Runtime.getRuntime().maxMemory());
  }

  /** The number of further connections that may wait. They need a file descriptor and no heap. */
  static int queued() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? Math.clamp(unix.getMaxFileDescriptorCount() / 8, 1, QUEUED_MAX)
        : QUEUED_MAX;
  }
}
