package coffer.node.peer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** An accepted connection that can leave its event loop for a thread. Netty still closes it. */
final class DetachableChannel extends NioSocketChannel {
  /** Marks a connection whose TLS engine is BoringSSL's. */
  static final AttributeKey<Boolean> NATIVE_ENGINE = AttributeKey.valueOf("native TLS engine");

  /** The listening socket that accepts them. */
  static final class Listener extends NioServerSocketChannel {
    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      var socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      accepted.add(new DetachableChannel(this, socket));
      return 1;
    }
  }

  private DetachableChannel(Channel parent, SocketChannel socket) {
    super(parent, socket);
  }

  /**
   * Takes the socket and its TLS engine from Netty. Blocks. The client must be waiting for an
   * answer, so that Netty has read nothing ahead.
   */
  TlsChannel detach() throws IOException, InterruptedException {
    try {
      // A session ticket may be on its way.
      writeAndFlush(Unpooled.EMPTY_BUFFER).get();
      var tls = eventLoop().submit(() -> pipeline().remove(SslHandler.class)).get();
      deregister().get();
      javaChannel().configureBlocking(true);
      return new TlsChannel(javaChannel(), tls.engine(), hasAttr(NATIVE_ENGINE));
    } catch (ExecutionException closed) {
      throw new IOException("the connection was closed", closed);
    }
  }
}
