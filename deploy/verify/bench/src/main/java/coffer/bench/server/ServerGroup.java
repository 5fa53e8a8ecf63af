package coffer.bench.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/** Servers and a temporary folder. Both go when the group is closed, or when the JVM ends. */
public final class ServerGroup implements AutoCloseable {
  private static final int PORT_ATTEMPTS_MAX = 100;

  private final List<ServerProcess> servers = new CopyOnWriteArrayList<>();
  private final Thread onExit = new Thread(this::remove);
  private final Path folder;

  public ServerGroup(Path parent, String prefix) throws IOException {
    folder = Files.createTempDirectory(parent, prefix).toAbsolutePath();
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  /** Returns the first of some free ports below the ephemeral range, which connections take. */
  public static int freePorts(String host, int count) throws IOException {
    for (int attempt = 1; ; attempt++) {
      int first = ThreadLocalRandom.current().nextInt(10_000, 20_000);
      try {
        for (int port = first; port < first + count; port++) {
          new ServerSocket(port, 1, InetAddress.getByName(host)).close();
        }
        return first;
      } catch (IOException taken) {
        if (attempt == PORT_ATTEMPTS_MAX) {
          throw taken;
        }
      }
    }
  }

  public Path folder() {
    return folder;
  }

  /** Returns the log of the server with that name. */
  public Path log(String name) {
    return folder.resolve(name + ".log");
  }

  public ServerProcess start(String name, ProcessBuilder command) throws IOException {
    var server = ServerProcess.start(command, log(name));
    servers.add(server);
    return server;
  }

  /** Returns the processes in the order of their starts. */
  public List<Process> processes() {
    return servers.stream().map(ServerProcess::process).toList();
  }

  private void remove() {
    servers.forEach(ServerProcess::kill);
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      System.err.println("bench: cannot remove " + folder + ": " + failed);
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(onExit);
    remove();
  }
}
