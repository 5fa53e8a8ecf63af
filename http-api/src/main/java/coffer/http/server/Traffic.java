package coffer.http.server;

import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.stream.TLSProtocol;

/**
 * The number of bytes that a server has received and sent, with the heads of requests and answers
 * and without TLS.
 */
public final class Traffic implements Extension {
  private static final ExtensionId<Traffic> ID =
      new AbstractExtensionId<>() {
        @Override
        public Traffic createExtension(ExtendedActorSystem system) {
          return new Traffic();
        }
      };

  private final LongAdder received = new LongAdder();
  private final LongAdder sent = new LongAdder();

  private Traffic() {}

  /** The traffic of all servers of an actor system. */
  public static Traffic of(ClassicActorSystemProvider system) {
    return ID.get(system);
  }

  /** Counts and returns what a connection has received. */
  TLSProtocol.SslTlsInbound receiving(TLSProtocol.SslTlsInbound inbound) {
    if (inbound instanceof TLSProtocol.SessionBytes bytes) {
      received.add(bytes.bytes().size());
    }
    return inbound;
  }

  /** Counts bytes that the kernel has taken. */
  void sending(int bytes) {
    sent.add(bytes);
  }

  public long received() {
    return received.sum();
  }

  public long sent() {
    return sent.sum();
  }
}
