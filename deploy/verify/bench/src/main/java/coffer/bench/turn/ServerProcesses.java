package coffer.bench.turn;

import coffer.bench.wire.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The processes of a server on this machine, with their CPU time and memory from proc(5). Empty if
 * the server runs elsewhere.
 */
public final class ServerProcesses {
  /** {@code USER_HZ}, which is 100 in user space on all architectures that Java supports. */
  private static final long MICROS_PER_TICK = 10_000;

  private static final String LISTENING = "0A";
  private static final int LOCAL_ADDRESS = 1;
  private static final int STATE = 3;
  private static final int INODE = 9;

  private final List<Path> processes;

  private ServerProcesses(List<Path> processes) {
    this.processes = processes;
  }

  /**
   * Returns the processes with the given ids.
   *
   * @throws IllegalArgumentException if one does not exist
   */
  public static ServerProcesses of(List<Long> ids) {
    var found = ids.stream().map(id -> Path.of("/proc", Long.toString(id))).toList();
    for (var process : found) {
      if (!Files.exists(process)) {
        throw new IllegalArgumentException("no process " + process.getFileName());
      }
    }
    return new ServerProcesses(found);
  }

  /** Finds the local processes that listen at the endpoints' ports, if permissions allow it. */
  public static ServerProcesses at(List<Endpoint> endpoints) throws IOException {
    var ports = new HashSet<Integer>();
    for (var endpoint : endpoints) {
      if (isHere(endpoint.host())) {
        ports.add(endpoint.port());
      }
    }
    var tables = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    if (ports.isEmpty() || !Files.exists(tables.getFirst())) {
      return new ServerProcesses(List.of());
    }
    var sockets = new HashSet<String>();
    for (var table : tables) {
      for (var line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        var fields = line.strip().split("\\s+");
        if (fields.length > INODE
            && fields[STATE].equals(LISTENING)
            && ports.contains(port(fields[LOCAL_ADDRESS]))) {
          sockets.add("socket:[" + fields[INODE] + "]");
        }
      }
    }
    try (var all = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
      var found = new TreeSet<Path>();
      for (var process : all) {
        if (holds(process, sockets)) {
          found.add(process);
        }
      }
      return new ServerProcesses(List.copyOf(found));
    }
  }

  private static boolean isHere(String host) throws IOException {
    var address = InetAddress.getByName(host);
    return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
  }

  private static boolean holds(Path process, Set<String> sockets) {
    try (var files = Files.newDirectoryStream(process.resolve("fd"))) {
      for (var file : files) {
        if (isOneOf(sockets, file)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException ended) {
      return false;
    }
  }

  /** A running server closes files all the time, which must not end the search. */
  private static boolean isOneOf(Set<String> sockets, Path descriptor) {
    try {
      return sockets.contains(Files.readSymbolicLink(descriptor).toString());
    } catch (IOException closed) {
      return false;
    }
  }

  /** Whether any process is known. */
  public boolean known() {
    return !processes.isEmpty();
  }

  /**
   * Returns the total user and system time since the processes started, in µs, with a resolution of
   * 10 ms.
   *
   * @throws UncheckedIOException if one has ended
   */
  public long cpuMicros() {
    return processes.stream().mapToLong(ServerProcesses::cpuMicros).sum();
  }

  private static long cpuMicros(Path process) {
    try {
      var stat = Files.readString(process.resolve("stat"));
      // The fields follow the name, which may contain any characters: state is the third field,
      // utime the fourteenth.
      var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MICROS_PER_TICK;
    } catch (IOException ended) {
      throw new UncheckedIOException("a server process ended", ended);
    }
  }

  /**
   * Returns the total resident memory (VmRSS) in bytes; shared pages are counted repeatedly.
   *
   * @throws UncheckedIOException if one has ended
   */
  public long residentBytes() {
    return processes.stream().mapToLong(ServerProcesses::residentBytes).sum();
  }

  private static long residentBytes(Path process) {
    return number(process.resolve("status"), "VmRSS:") * 1024;
  }

  /**
   * Returns the total bytes that the processes had written to disks since they started; 0 if
   * permissions do not allow it.
   *
   * @throws UncheckedIOException if one has ended
   */
  public long writtenBytes() {
    return ioCounter("write_bytes:");
  }

  private long ioCounter(String name) {
    return processes.stream()
        .map(process -> process.resolve("io"))
        .filter(Files::isReadable)
        .mapToLong(io -> number(io, name))
        .sum();
  }

  /**
   * Returns the total bytes that the processes have got from {@code read} and its variants: from
   * disks, from the page cache and from sockets.
   *
   * @throws UncheckedIOException if one has ended
   */
  public long readBytes() {
    return ioCounter("rchar:");
  }

  /** Returns the same as {@link #readBytes} for {@code write} and its variants. */
  public long writeCallBytes() {
    return ioCounter("wchar:");
  }

  private static long number(Path file, String name) {
    try {
      for (var line : Files.readAllLines(file)) {
        if (line.startsWith(name)) {
          return Long.parseLong(line.replaceAll("[^0-9]", ""));
        }
      }
      return 0;
    } catch (IOException ended) {
      throw new UncheckedIOException("a server process ended", ended);
    }
  }

  @Override
  public String toString() {
    return known()
        ? processes.stream()
            .map(process -> process.getFileName().toString())
            .collect(Collectors.joining(" ", "process ", ""))
        : "no local process";
  }
}
