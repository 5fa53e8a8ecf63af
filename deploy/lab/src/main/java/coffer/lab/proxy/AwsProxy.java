package coffer.lab.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * An HTTPS proxy on loopback that answers for {@link AwsHosts} itself. It ends TLS with a
 * certificate of its own, and hands the requests to a lab's gateway, which is the only address that
 * it ever connects to. It resolves no name, and refuses every other host.
 */
public final class AwsProxy implements AutoCloseable {
  /** Each has about 100 KiB of buffers, in a heap of 128 MiB. */
  private static final int CONNECTIONS_MAX = 768;

  private static final int NOTES_MAX = 100;
  private static final int OPENING_MILLIS_MAX = 30_000;
  private static final Duration ACCEPT_PAUSE = Duration.ofMillis(1);
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private final ServerSocket server;
  private final InetSocketAddress gateway;
  private final AwsHosts hosts;
  private final String region;
  private final SSLSocketFactory tls;
  private final ClientSetup setup;
  private final Consumer<String> notes;
  private final Set<String> noted = ConcurrentHashMap.newKeySet();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  private AwsProxy(
      ServerSocket server, URI gateway, AwsHosts hosts, String region, Consumer<String> notes)
      throws IOException {
    this.server = server;
    this.gateway = new InetSocketAddress(LOOPBACK, gateway.getPort());
    this.hosts = hosts;
    this.region = region;
    this.notes = notes;
    var identity = ProxyIdentity.create(hosts.names(region));
    this.tls = identity.server().getSocketFactory();
    var address = URI.create("http://127.0.0.1:" + server.getLocalPort());
    this.setup = ClientSetup.write(address, identity.authority());
  }

  /**
   * Starts a proxy at a free port, with a new certificate authority.
   *
   * @param gateway the lab's endpoint for all zones
   * @param notes receives the reason of each refusal once, since many clients do not show it
   */
  public static AwsProxy start(URI gateway, AwsHosts hosts, String region, Consumer<String> notes)
      throws IOException {
    var server = new ServerSocket(0, CONNECTIONS_MAX, LOOPBACK);
    try {
      var proxy = new AwsProxy(server, gateway, hosts, region, notes);
      Thread.ofVirtual().name("proxy").start(proxy::accept);
      return proxy;
    } catch (IOException failed) {
      server.close();
      throw failed;
    }
  }

  /** Changes the environment of a command so that its clients use and trust this proxy. */
  public void direct(Map<String, String> variables) {
    setup.direct(variables);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        var client = server.accept();
        if (clients.size() < CONNECTIONS_MAX) {
          clients.add(client);
          Thread.ofVirtual().name("proxy-client").start(() -> serve(client));
        } else {
          note("refused a connection: the proxy takes " + CONNECTIONS_MAX + " at a time");
          client.close();
        }
      } catch (IOException refused) {
        // Closed, or out of file descriptors for a moment.
        LockSupport.parkNanos(ACCEPT_PAUSE.toNanos());
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      client.setTcpNoDelay(true);
      client.setSoTimeout(OPENING_MILLIS_MAX);
      var request = ProxyRequest.read(client.getInputStream());
      var refusal = request.refusal(hosts, region);
      if (refusal.isPresent()) {
        refuse(client, 403, refusal.get());
      } else {
        tunnel(client, request.host());
      }
    } catch (ProtocolException wrong) {
      note("refused a connection: " + wrong.getMessage());
    } catch (IOException ended) {
      // The client is gone.
    } finally {
      clients.remove(client);
    }
  }

  private void tunnel(Socket client, String host) throws IOException {
    try (var toGateway = new Socket(Proxy.NO_PROXY)) {
      try {
        toGateway.connect(gateway);
      } catch (IOException stopped) {
        refuse(client, 502, "refused " + host + ": the lab has stopped");
        return;
      }
      toGateway.setTcpNoDelay(true);
      send(client, "HTTP/1.1 200 Connection established\r\n\r\n");
      new TlsRelay(client, secured(client, host), toGateway).run();
    }
  }

  private SSLSocket secured(Socket client, String host) throws IOException {
    var secure = (SSLSocket) tls.createSocket(client, null, false);
    try {
      secure.startHandshake();
    } catch (IOException failed) {
      note(
          "a TLS handshake for "
              + host
              + " did not finish; if none does, make the client trust the CA in SSL_CERT_FILE");
      throw failed;
    }
    secure.setSoTimeout(0);
    return secure;
  }

  /** Of the answer to CONNECT, most clients show only the first line. */
  private void refuse(Socket client, int status, String reason) throws IOException {
    note(reason);
    var text = "Coffer lab " + reason;
    send(
        client,
        "HTTP/1.1 %d %s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n"
                .formatted(status, text, text.length() + 1)
            + "Connection: close\r\n\r\n"
            + text
            + "\n");
    // To close with an unread body would reset the connection before the answer is read.
    client.shutdownOutput();
    client.getInputStream().transferTo(OutputStream.nullOutputStream());
  }

  private static void send(Socket client, String text) throws IOException {
    client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private void note(String text) {
    if (noted.size() < NOTES_MAX && noted.add(text)) {
      notes.accept(text);
    }
  }

  /** Ends all connections, and deletes the files with the certificate. */
  @Override
  public void close() throws IOException {
    try (setup) {
      server.close();
      for (var client : clients) {
        client.close();
      }
    }
  }
}
