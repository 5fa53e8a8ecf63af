package coffer.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Free ports on loopback for the nodes of a test. They lie below the ephemeral ports, so that no
 * connection takes one before its node listens, and in a block that this JVM reserves, so that
 * several JVMs can test at the same time.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int END = 32_000;

  /** Distance between the client ports and the cluster ports of a local cluster. */
  private static final int ABOVE = 1_000;

  private static final int BLOCK = 2 * ABOVE;

  /** Listens at the first port of the block, which reserves the block. */
  private static @Nullable ServerSocket claim;

  private static int next;

  private FreePorts() {}

  public static int one() throws IOException {
    return inARow(1);
  }

  /** The first of several consecutive free ports; the ports {@value #ABOVE} above are free too. */
  public static synchronized int inARow(int count) throws IOException {
    if (claim == null) {
      claim = claimed();
    }
    int first = claim.getLocalPort() + 1;
    for (int attempt = 0; attempt < ABOVE; attempt++) {
      if (next + count >= ABOVE) {
        next = 0;
      }
      int port = first + next;
      next += count;
      if (allFree(port, count) && allFree(port + ABOVE, count)) {
        return port;
      }
    }
    throw new IOException("no " + count + " free ports in a row above " + first);
  }

  private static ServerSocket claimed() throws IOException {
    for (int port = FIRST; port + BLOCK <= END; port += BLOCK) {
      try {
        return listen(port);
      } catch (IOException taken) {
        // By another test run or another program: the next block.
      }
    }
    throw new IOException("each block of ports is taken by another test run");
  }

  private static boolean allFree(int first, int count) {
    for (int port = first; port < first + count; port++) {
      try (var socket = listen(port)) {
        if (!socket.isBound()) {
          return false;
        }
      } catch (IOException taken) {
        return false;
      }
    }
    return true;
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
