package coffer.node.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * TCP connections that are made side by side, only to learn whether they can be. For one thread.
 */
final class SocketDials<K> implements PeerNetwork.Dials<K> {
  private final Selector selector = Selector.open();
  private final Map<K, SocketChannel> channels = new HashMap<>();

  private SocketDials() throws IOException {}

  static <K> SocketDials<K> begin(Map<K, InetSocketAddress> ports) throws IOException {
    var dials = new SocketDials<K>();
    try {
      for (var port : ports.entrySet()) {
        var channel = SocketChannel.open();
        dials.channels.put(port.getKey(), channel);
        dial(channel, port.getValue(), dials.selector);
      }
      return dials;
    } catch (IOException | RuntimeException failed) {
      dials.close();
      throw failed;
    }
  }

  private static void dial(SocketChannel channel, InetSocketAddress address, Selector selector)
      throws IOException {
    channel.configureBlocking(false);
    try {
      if (!channel.connect(address)) {
        channel.register(selector, SelectionKey.OP_CONNECT);
      }
    } catch (IOException | UnresolvedAddressException unreachable) {
      channel.close();
    }
  }

  @Override
  public Set<K> unconnectedAfter(Duration wait) throws IOException {
    long deadline = System.nanoTime() + wait.toNanos();
    long leftMillis = wait.toMillis();
    while (leftMillis > 0
        && !Thread.currentThread().isInterrupted()
        && channels.values().stream().anyMatch(SocketChannel::isConnectionPending)) {
      selector.select(SocketDials::finishConnect, leftMillis);
      leftMillis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }
    // This thread may have been paused past the deadline while the kernel connected.
    selector.selectNow(SocketDials::finishConnect);
    return channels.entrySet().stream()
        .filter(dialled -> !dialled.getValue().isConnected())
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static void finishConnect(SelectionKey key) {
    try {
      if (((SocketChannel) key.channel()).finishConnect()) {
        key.cancel();
      }
    } catch (IOException refused) {
      // The failure has closed the channel, which therefore counts as unconnected.
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
    for (var channel : channels.values()) {
      channel.close();
    }
  }
}
