package coffer.http.server.socket;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Linux's limit on the bytes that wait in a socket without having been sent, {@code
 * TCP_NOTSENT_LOWAT} in tcp(7). Without it, each paused download holds up to 4 MiB of the kernel's
 * memory, and a thousand of them make the kernel throttle all connections of the machine. Unlike a
 * fixed send buffer, it leaves the bytes in flight alone, which distant clients need.
 *
 * <p>The JDK offers neither the option nor a socket's descriptor. So this class looks for the
 * listening socket among the descriptors of the process. Accepted sockets inherit the option.
 */
final class UnsentLimit {
  private static final Logger LOG = LoggerFactory.getLogger(UnsentLimit.class);

  static final int BYTES = SendWindow.BYTES_MAX;

  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int IPPROTO_TCP = 6;
  private static final int TCP_NOTSENT_LOWAT = 25;
  private static final int ADDRESS_BYTES = 128;

  private UnsentLimit() {}

  /**
   * Sets the limit for the socket of this process that listens on a port. It blocks, and does
   * nothing on other systems than Linux.
   *
   * <p>Open connections are left alone. One that already holds more than the limit would refuse
   * writes for so long that its client would seem idle.
   *
   * @return whether a socket has accepted the option
   */
  static boolean applyTo(int port) {
    var descriptors = new File("/proc/self/fd").list();
    if (descriptors == null) {
      return false;
    }
    try (var arena = Arena.ofConfined()) {
      var asksForAddress = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
      var getsockname = link("getsockname", asksForAddress);
      var getpeername = link("getpeername", asksForAddress);
      var setsockopt =
          link(
              "setsockopt",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
      MemorySegment address = arena.allocate(ADDRESS_BYTES);
      MemorySegment limit = arena.allocateFrom(JAVA_INT, BYTES);
      boolean applied = false;
      for (var name : descriptors) {
        int descriptor = Integer.parseInt(name);
        MemorySegment length = arena.allocateFrom(JAVA_INT, ADDRESS_BYTES);
        if ((int) getsockname.invokeExact(descriptor, address, length) == 0
            && hasPort(address, port)
            && (int) getpeername.invokeExact(descriptor, address, length) != 0) {
          applied |=
              (int)
                      setsockopt.invokeExact(
                          descriptor, IPPROTO_TCP, TCP_NOTSENT_LOWAT, limit, Integer.BYTES)
                  == 0;
        }
      }
      return applied;
    } catch (Throwable unsupported) {
      LOG.debug("cannot limit the unsent bytes of sockets", unsupported);
      return false;
    }
  }

  /**
   * An address begins with its family in the machine's byte order, and its port in the network's.
   */
  private static boolean hasPort(MemorySegment address, int port) {
    int family = address.asByteBuffer().order(ByteOrder.nativeOrder()).getShort();
    return (family == AF_INET || family == AF_INET6)
        && address.asByteBuffer().getChar(Short.BYTES) == port;
  }

  @SuppressWarnings("restricted")
  private static MethodHandle link(String name, FunctionDescriptor type) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type);
  }
}
