package coffer.node.index.row;

import coffer.store.event.Backlog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * The row that sums up an outbox, and the keys of all rows of outboxes.
 *
 * <pre>
 * 11                                      the last sequence
 * 11 01 | name                            this row
 * 11 02 | name, escaped | 00 00 | u64     an entry, by its sequence
 * 11 02 | name, escaped | 00 00 | ff      the fence; empty
 * 11 03 | account                         the bytes in the account's queues, if there are any
 * </pre>
 *
 * A cursor passes over deleted rows one by one, and outboxes are full of them. Readers therefore
 * start at the head and end at the fence, and the row of the sequence stops those of other kinds.
 *
 * <p>Encoded: head, time of the last change; entries, bytes, bytes of objects, optional time of the
 * head; dropped, settled, optional time of the last drop.
 *
 * @param head the sequence of the first entry; 0 if there is none
 */
public record OutboxRow(long head, Instant changed, Backlog backlog) {
  private static final int VERSION = 1;
  private static final byte[] SUMS = {RowKeys.OUTBOX, 1};
  private static final byte[] ENTRIES = {RowKeys.OUTBOX, 2};
  private static final byte[] ACCOUNTS = {RowKeys.OUTBOX, 3};
  private static final byte[] FENCE = {(byte) 0xff};

  /** The key of the row with the last sequence. */
  public static byte[] sequence() {
    return RowKeys.kind(RowKeys.OUTBOX);
  }

  public static byte[] encodeSequence(long sequence) {
    return new RowWriter(VERSION, 16).long64(sequence).toBytes();
  }

  public static long decodeSequence(byte[] row) {
    return new RowReader(row, VERSION).long64();
  }

  /** The key of the row with the bytes of the entries in all queues of an account. */
  public static byte[] queuedBytes(String account) {
    return RowKeys.join(ACCOUNTS, RowKeys.utf8(account));
  }

  public static byte[] encodeQueuedBytes(long bytes) {
    return new RowWriter(VERSION, 16).number(bytes).toBytes();
  }

  public static long decodeQueuedBytes(byte[] row) {
    return new RowReader(row, VERSION).number();
  }

  /** The key of an outbox's row; for the empty name, the prefix of all these. */
  public static byte[] key(String outbox) {
    return RowKeys.join(SUMS, RowKeys.utf8(outbox));
  }

  /** The name in a {@link #key}. */
  public static String nameIn(byte[] key) {
    return new String(key, SUMS.length, key.length - SUMS.length, StandardCharsets.UTF_8);
  }

  public static byte[] entry(String outbox, long sequence) {
    return RowKeys.join(entries(outbox), RowKeys.u64(sequence));
  }

  /** The sequence in the key of an {@link #entry}. */
  public static long sequenceIn(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  /** The key after all entries of an outbox. */
  public static byte[] fence(String outbox) {
    return RowKeys.join(entries(outbox), FENCE);
  }

  private static byte[] entries(String outbox) {
    return RowKeys.join(ENTRIES, RowKeys.terminated(RowKeys.utf8(outbox)));
  }

  public byte[] encode() {
    var writer = new RowWriter(VERSION, 64).number(head).instant(changed);
    writer.number(backlog.entries()).number(backlog.bytes()).number(backlog.objectBytes());
    writer.optional(backlog.oldest(), writer::instant);
    writer.number(backlog.dropped()).number(backlog.settled());
    return writer.optional(backlog.lastDrop(), writer::instant).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static OutboxRow decode(String outbox, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var decoded =
        new OutboxRow(
            reader.number(),
            reader.instant(),
            new Backlog(
                outbox,
                reader.number(),
                reader.number(),
                reader.number(),
                reader.optional(reader::instant),
                reader.number(),
                reader.number(),
                reader.optional(reader::instant)));
    reader.end();
    return decoded;
  }
}
