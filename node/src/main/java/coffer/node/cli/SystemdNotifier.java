package coffer.node.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import coffer.stage.Reason;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of systemd, which learns when the node is ready and when it stops, by the protocol of
 * sd_notify(3). The datagrams go through the C library, since the JDK has no datagram sockets of
 * the Unix family; a helper process such as systemd-notify may be gone before systemd has looked at
 * whom the message came from.
 */
final class SystemdNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

  // From <sys/socket.h> of Linux, the same on x86-64 and ARM64.
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_NOSIGNAL = 0x4000;

  /** Of {@code sun_path}. */
  private static final int PATH_BYTES_MAX = 108;

  /** The time that a node may take to stop, apart from its drain. */
  private static final Duration STOP_MAX = Duration.ofMinutes(2);

  /** The time that a start may go on without any sign of work. */
  private static final Duration IDLE_START_MAX = Duration.ofMinutes(10);

  private final Optional<String> socket;

  /**
   * @param socket the value of {@code NOTIFY_SOCKET}: a path, or {@code @} and an abstract name
   */
  SystemdNotifier(Optional<String> socket) {
    this.socket = socket.filter(name -> name.startsWith("/") || name.startsWith("@"));
  }

  static SystemdNotifier ofThisProcess() {
    return new SystemdNotifier(Optional.ofNullable(System.getenv("NOTIFY_SOCKET")));
  }

  /** Whether systemd started this process: then its journal keeps what the process prints. */
  boolean isPresent() {
    return socket.isPresent();
  }

  /** Asks systemd to wait for the start, even beyond the unit's TimeoutStartSec. */
  void stillStarting() {
    send("EXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(IDLE_START_MAX));
  }

  void ready() {
    send("READY=1");
  }

  /** Also asks systemd to wait for the drain, however short the unit's TimeoutStopSec is. */
  void stopping(Duration drain) {
    send("STOPPING=1\nEXTEND_TIMEOUT_USEC=" + TimeUnit.MICROSECONDS.convert(drain.plus(STOP_MAX)));
  }

  private void send(String state) {
    if (socket.isEmpty()) {
      return;
    }
    try (var arena = Arena.ofConfined()) {
      send(arena, socket.get(), state);
    } catch (Throwable failed) {
      LOG.warn("cannot report {} to systemd: {}", state, Reason.of(failed));
    }
  }

  @SuppressWarnings("restricted")
  private static void send(Arena arena, String name, String state) throws Throwable {
    var path = name.getBytes(StandardCharsets.UTF_8);
    if (path.length >= PATH_BYTES_MAX) {
      throw new IllegalArgumentException("NOTIFY_SOCKET is too long");
    }
    var address = arena.allocate(Short.BYTES + PATH_BYTES_MAX, Short.BYTES);
    address.set(JAVA_SHORT, 0, AF_UNIX);
    MemorySegment.copy(MemorySegment.ofArray(path), 0, address, Short.BYTES, path.length);
    if (path[0] == '@') {
      address.asByteBuffer().put(Short.BYTES, (byte) 0);
    }
    var message = arena.allocateFrom(state);
    int handle =
        (int)
            function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT)
                .invokeExact((int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    long sent =
        (long)
            function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT)
                .invokeExact(
                    handle,
                    message,
                    message.byteSize() - 1,
                    MSG_NOSIGNAL,
                    address,
                    Short.BYTES + path.length);
    int closed = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(handle);
    if (sent < 0 || closed < 0) {
      throw new IllegalStateException("nobody listens at " + name);
    }
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(
      String name, MemoryLayout result, MemoryLayout... parameters) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, parameters));
  }
}
