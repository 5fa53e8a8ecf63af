package coffer.lab.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** The addresses of this machine's loopback. Linux has all of 127.0.0.0/8, and macOS only one. */
public final class LoopbackAddresses {
  private static final boolean MANY = has("127.0.0.2") && has("127.16.1.1");

  private LoopbackAddresses() {}

  /** Whether there are others than 127.0.0.1. */
  public static boolean areMany() {
    return MANY;
  }

  private static boolean has(String address) {
    try (var socket = new Socket()) {
      socket.bind(new InetSocketAddress(address, 0));
      return true;
    } catch (IOException foreign) {
      return false;
    }
  }
}
