package coffer.node.peer;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * The buffers between a socket and a TLS engine, in the kind of memory in which that engine is
 * fastest. One thread may encrypt while another receives and decrypts.
 */
sealed interface Records permits HeapRecords, NativeRecords {
  /** The most plaintext that a record can have. */
  int PLAIN_BYTES = 16 * 1024;

  /** Room for one record, encrypted or not. */
  int RECORD_BYTES = 17 * 1024;

  int READ_BYTES = 4 * RECORD_BYTES;

  /**
   * Appends the next record, which may be a message of the engine itself.
   *
   * @param batch outside the heap, with room for two records
   */
  SSLEngineResult encrypt(ByteBuffer[] parts, ByteBuffer batch) throws SSLException;

  /** Reads from the socket once, and returns the number of bytes, or -1 at its end. */
  int receive() throws IOException;

  /** Whether bytes have been received that are not decrypted yet. */
  boolean hasReceived();

  /**
   * Decrypts the next record, if all of it has been received.
   *
   * @param into has room for a record
   */
  SSLEngineResult decrypt(ByteBuffer into) throws SSLException;
}
