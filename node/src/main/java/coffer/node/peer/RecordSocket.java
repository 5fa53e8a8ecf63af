package coffer.node.peer;

import java.io.BufferedInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * The connected socket under a TLS connection. The JDK writes each TLS record of 16 KiB by itself,
 * and reads each in two pieces; this socket passes several on at once while a long body is sent,
 * and reads ahead. Used by one thread at a time, except {@link #close}.
 */
final class RecordSocket extends Socket {
  /** 32 full records: each write wakes the other node. */
  private static final int BATCH_BYTES = 32 * (16 * 1024 + 64);

  /**
   * Batches that no connection is filling, the last one used first. There are as many as long
   * bodies were ever sent at the same time.
   */
  private static final Deque<ByteBuffer> SPARE_BATCHES = new ConcurrentLinkedDeque<>();

  private static final int READ_BYTES = 64 * 1024;

  private final Socket socket;
  private final InputStream in;
  private final Records out;

  /**
   * @param channel of the socket; it takes a batch in one write
   */
  RecordSocket(Socket socket, WritableByteChannel channel) throws IOException {
    this.socket = socket;
    in = new BufferedInputStream(socket.getInputStream(), READ_BYTES);
    out = new Records(socket.getOutputStream(), channel);
  }

  /** The writes of a long body to the TLS connection above. */
  @FunctionalInterface
  interface Writes {
    void run() throws IOException;
  }

  /** Sends the records that the writes make in batches, the last one at their end. */
  void inBatches(Writes writes) throws IOException {
    var spare = SPARE_BATCHES.poll();
    var batch = spare == null ? ByteBuffer.allocateDirect(BATCH_BYTES) : spare;
    out.batch = batch;
    try {
      writes.run();
      out.send(batch);
    } finally {
      out.batch = null;
      SPARE_BATCHES.push(batch.clear());
    }
  }

  private static final class Records extends FilterOutputStream {
    private final WritableByteChannel channel;
    private @Nullable ByteBuffer batch;

    private Records(OutputStream out, WritableByteChannel channel) {
      super(out);
      this.channel = channel;
    }

    @Override
    public void write(byte[] record, int offset, int length) throws IOException {
      if (batch == null) {
        out.write(record, offset, length);
        return;
      }
      if (length > batch.remaining()) {
        send(batch);
      }
      batch.put(record, offset, length);
    }

    private void send(ByteBuffer records) throws IOException {
      for (records.flip(); records.hasRemaining(); ) {
        channel.write(records);
      }
      records.clear();
    }
  }

  @Override
  public InputStream getInputStream() {
    return in;
  }

  @Override
  public OutputStream getOutputStream() {
    return out;
  }

  @Override
  public boolean isConnected() {
    return socket.isConnected();
  }

  @Override
  public boolean isBound() {
    return socket.isBound();
  }

  @Override
  public boolean isClosed() {
    return socket.isClosed();
  }

  @Override
  public boolean isInputShutdown() {
    return socket.isInputShutdown();
  }

  @Override
  public boolean isOutputShutdown() {
    return socket.isOutputShutdown();
  }

  @Override
  public void shutdownInput() throws IOException {
    socket.shutdownInput();
  }

  @Override
  public void shutdownOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public InetAddress getInetAddress() {
    return socket.getInetAddress();
  }

  @Override
  public InetAddress getLocalAddress() {
    return socket.getLocalAddress();
  }

  @Override
  public int getPort() {
    return socket.getPort();
  }

  @Override
  public int getLocalPort() {
    return socket.getLocalPort();
  }

  @Override
  public SocketAddress getRemoteSocketAddress() {
    return socket.getRemoteSocketAddress();
  }

  @Override
  public SocketAddress getLocalSocketAddress() {
    return socket.getLocalSocketAddress();
  }

  @Override
  public void setSoTimeout(int millis) throws SocketException {
    socket.setSoTimeout(millis);
  }

  @Override
  public int getSoTimeout() throws SocketException {
    return socket.getSoTimeout();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
