package coffer.node.index.log.raft;

import coffer.node.index.log.LogApplier;
import coffer.node.index.log.LogPosition;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The payload of a Raft log entry: version (1 byte, {@value #VERSION}), the term in which it was
 * decided (8 bytes, big endian), the data.
 */
public record RatisEntry(long term, byte[] payload) {
  static final int VERSION = 1;
  private static final int HEADER_BYTES = 9;

  public ByteString bytes() {
    var bytes = ByteBuffer.allocate(HEADER_BYTES + payload.length);
    bytes.put((byte) VERSION).putLong(term).put(payload);
    return UnsafeByteOperations.unsafeWrap(bytes.array());
  }

  /**
   * Applies the entry, unless it was appended in a later term than it was decided in, or was
   * applied before.
   *
   * @return false for an outdated term
   */
  public boolean applyTo(LogApplier applier, LogPosition at) {
    if (term != at.term()) {
      return false;
    }
    // A restart replays from the last snapshot, which may precede the applied state.
    if (at.index() > applier.applied().index()) {
      applier.apply(at, payload);
    }
    return true;
  }

  public static RatisEntry parse(ByteString bytes) {
    if (bytes.size() < HEADER_BYTES || bytes.byteAt(0) != VERSION) {
      throw new IllegalArgumentException("unknown version of a log entry");
    }
    var buffer = bytes.asReadOnlyByteBuffer();
    buffer.get();
    var term = buffer.getLong();
    var payload = new byte[buffer.remaining()];
    buffer.get(payload);
    return new RatisEntry(term, payload);
  }
}
