package coffer.node.peer;

import coffer.node.peer.tls.NodeTls;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import java.time.Duration;

/** The pipeline of connections from other nodes, and its limits. */
final class PeerChannelInitializer extends ChannelInitializer<SocketChannel> {
  static final int BACKLOG = 256;

  /**
   * Limit of waits: for the handshake, for the rest of a body, for a handler, for a client that
   * does not read, and for the next call. Longer than clients keep idle connections.
   */
  static final Duration WAIT_MAX = Duration.ofSeconds(30);

  static final int HEADERS_MAX = 16;

  /** Beyond so many connections, only those for status and control calls stay open when idle. */
  static final int CONNECTIONS_KEPT_MAX = 3_072;

  private static final int CONNECTIONS_MAX = 4_096;
  private static final int LINE_CHARS_MAX = 4 * 1024;
  private static final int HEAD_CHARS_MAX = 8 * 1024;
  private static final int CONTENT_BYTES_MAX = 64 * 1024;

  private final NodeTls tls;
  private final ChannelGroup open;
  private final PeerChannel.Calls calls;
  private final ServerThreads threads;
  private final Duration waitMax;

  PeerChannelInitializer(
      NodeTls tls,
      ChannelGroup open,
      PeerChannel.Calls calls,
      ServerThreads threads,
      Duration waitMax) {
    this.threads = threads;
    this.tls = tls;
    this.open = open;
    this.calls = calls;
    this.waitMax = waitMax;
  }

  @Override
  protected void initChannel(SocketChannel channel) {
    if (open.size() >= CONNECTIONS_MAX) {
      channel.close();
      return;
    }
    open.add(channel);
    var handshake = new EngineChoice(tls, waitMax);
    channel
        .pipeline()
        .addLast(
            handshake,
            new HttpServerCodec(
                new HttpDecoderConfig()
                    .setMaxInitialLineLength(LINE_CHARS_MAX)
                    .setMaxHeaderSize(HEAD_CHARS_MAX)
                    .setMaxChunkSize(CONTENT_BYTES_MAX)),
            new PeerChannel(
                calls,
                threads::reservedFor,
                () -> open.size() > CONNECTIONS_KEPT_MAX,
                handshake::peer,
                waitMax));
  }
}
