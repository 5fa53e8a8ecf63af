package coffer.lab.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/** A node behind the gateway: its idle connections, and whether it answers that it is ready. */
final class Node {
  private static final int IDLE_MAX = 128;
  private static final int READY_WITHIN_MILLIS = 1000;
  private static final byte[] READY =
      "GET /-/ready HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final String zone;
  private final InetSocketAddress address;
  private final BlockingDeque<Wire> idleDirect = new LinkedBlockingDeque<>(IDLE_MAX);
  private final BlockingDeque<Wire> idleTunneled = new LinkedBlockingDeque<>(IDLE_MAX);
  private volatile boolean ready = true;

  Node(String zone, InetSocketAddress address) {
    this.zone = zone;
    this.address = address;
  }

  String zone() {
    return zone;
  }

  boolean isReady() {
    return ready;
  }

  /**
   * Returns an idle connection that is still open, or a new one.
   *
   * @param tunneled whether it is for a request from a {@link Tunnel}
   */
  Wire connect(boolean tunneled) throws IOException {
    var idle = idle(tunneled);
    for (var wire = idle.pollFirst(); wire != null; wire = idle.pollFirst()) {
      if (!wire.isClosedByPeer() && !wire.arrived().hasRemaining()) {
        return wire;
      }
      wire.close();
    }
    try {
      return Wire.to(address, tunneled ? Optional.of(Tunnel.source()) : Optional.empty());
    } catch (IOException refused) {
      ready = false;
      throw refused;
    }
  }

  void keep(Wire wire, boolean tunneled) {
    if (!idle(tunneled).offerFirst(wire)) {
      wire.close();
    }
  }

  private BlockingDeque<Wire> idle(boolean tunneled) {
    return tunneled ? idleTunneled : idleDirect;
  }

  void check() {
    try (var socket = new Socket()) {
      socket.connect(address, READY_WITHIN_MILLIS);
      socket.setSoTimeout(READY_WITHIN_MILLIS);
      socket.getOutputStream().write(READY);
      var line = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      ready = line.endsWith(" 200");
    } catch (IOException unreachable) {
      ready = false;
    }
  }

  void close() {
    for (var idle : List.of(idleDirect, idleTunneled)) {
      for (var wire = idle.pollFirst(); wire != null; wire = idle.pollFirst()) {
        wire.close();
      }
    }
  }
}
