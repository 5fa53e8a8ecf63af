package coffer.node.index.record;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import java.time.Instant;

/**
 * What an erasure removes from the files of the index. Each scope has a row in the key ring, whose
 * version is the number of its last request.
 */
public enum ErasureScope {
  /** Deleted and replaced rows of the key ring. */
  KEYS("erasure/keys"),
  /** Deleted and replaced rows of every kind, in all groups. This rewrites the whole index. */
  ROWS("erasure/rows");

  private static final RowCodec<Request> CODEC = new RowCodec<>(Request.class);

  private final String rowId;

  record Request(long requestedMillis) {}

  ErasureScope(String rowId) {
    this.rowId = rowId;
  }

  public String rowId() {
    return rowId;
  }

  /** The write of the request that follows the one with the number {@code last}. */
  public KeyRing.Write request(long last, Instant now) {
    return new KeyRing.Write(rowId, last, CODEC.encode(new Request(now.toEpochMilli())));
  }

  /** The number of the last request; 0 for none. */
  public long requested(KeyRing ring) {
    return ring.read(rowId).map(KeyRing.Row::version).orElse(0L);
  }

  /** The time of the last request, in ms since 1970; 0 for none. */
  public long requestedMillis(KeyRing ring) {
    return ring.read(rowId).map(row -> CODEC.decode(row.value()).requestedMillis()).orElse(0L);
  }
}
