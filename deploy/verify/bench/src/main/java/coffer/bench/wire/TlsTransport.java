package coffer.bench.wire;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** A transport with TLS, which verifies the server's host name. */
final class TlsTransport implements Transport {
  private static final int READ_TIMEOUT_MILLIS = (int) ReadTimeouts.DEFAULT.limit().toMillis();
  private static final int WRITE_BYTES = 256 * 1024;

  private final SSLSocket socket;
  private byte[] scratch = new byte[0];

  private TlsTransport(SSLSocket socket) {
    this.socket = socket;
  }

  /** Performs the TLS handshake on an open connection. */
  static TlsTransport over(Socket plain, Endpoint endpoint, SSLSocketFactory tls)
      throws IOException {
    plain.setTcpNoDelay(true);
    plain.setSoTimeout(READ_TIMEOUT_MILLIS);
    var secure = (SSLSocket) tls.createSocket(plain, endpoint.host(), endpoint.port(), true);
    var parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return new TlsTransport(secure);
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int n = socket.getInputStream().read(into.array(), into.position(), into.remaining());
    if (n > 0) {
      into.position(into.position() + n);
    }
    return n;
  }

  @Override
  public void write(ByteBuffer... pieces) throws IOException {
    long bytes = 0;
    for (var piece : pieces) {
      bytes += piece.remaining();
    }
    if (scratch.length < Math.min(bytes, WRITE_BYTES)) {
      scratch = new byte[(int) Math.min(2 * bytes, WRITE_BYTES)];
    }
    int used = 0;
    for (var piece : pieces) {
      while (piece.hasRemaining()) {
        if (used == scratch.length) {
          socket.getOutputStream().write(scratch, 0, used);
          used = 0;
        }
        int some = Math.min(piece.remaining(), scratch.length - used);
        piece.get(scratch, used, some);
        used += some;
      }
    }
    socket.getOutputStream().write(scratch, 0, used);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
