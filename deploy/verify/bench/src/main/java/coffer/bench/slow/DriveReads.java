package coffer.bench.slow;

import coffer.bench.overload.Cluster;
import coffer.bench.turn.ServerProcesses;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the bytes that processes read from files, whether or not the page cache has them. Linux
 * counts them together with reads from sockets, so what their TCP sockets have received is
 * subtracted. What a socket receives after its last sample counts as read from a file.
 */
final class DriveReads {
  private static final Pattern SOCKET =
      Pattern.compile("pid=(\\d+),.* sk:(\\w+) .* bytes_received:(\\d+)");

  private final List<Long> pids;
  private final ServerProcesses processes;
  private final Map<String, Long> receivedBySocket = new HashMap<>();

  DriveReads(List<Long> pids) {
    this.pids = List.copyOf(pids);
    this.processes = ServerProcesses.of(pids);
  }

  /** Returns a counter, of which only the difference between two samples has a meaning. */
  long sample() throws IOException, InterruptedException {
    var sockets =
        Cluster.output(
            new ProcessBuilder(
                "ss", "--tcp", "--numeric", "--info", "--extended", "--processes", "--oneline"));
    return processes.readBytes() - received(sockets);
  }

  /** Takes the output of {@code ss}, and returns the sum for all sockets that were ever listed. */
  long received(String sockets) {
    SOCKET
        .matcher(sockets)
        .results()
        .filter(socket -> pids.contains(Long.valueOf(socket.group(1))))
        .forEach(socket -> receivedBySocket.put(socket.group(2), Long.valueOf(socket.group(3))));
    return receivedBySocket.values().stream().mapToLong(Long::longValue).sum();
  }
}
