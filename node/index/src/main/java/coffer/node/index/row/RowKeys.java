package coffer.node.index.row;

import coffer.store.checksum.Hashes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The keys of the index's rows. The first byte is the row's kind; rows are sorted by the unsigned
 * bytes of their keys, which is UTF-8 order for names. Ids are 16 bytes; numbers are big endian.
 *
 * <pre>
 * 00                                  meta: the last applied log entry
 * 01 | name                           bucket
 * 02 | bucket id | key                object
 * 03 | bucket id | group id | u32     extent (of an object or of an upload), by part number
 * 04 | bucket id | key, escaped | 00 00 | upload id    upload in progress
 * 05 | u64 ms | blob id               garbage blob, by time
 * 06 | blob id                        garbage blob, by id
 * 07 | bucket id | token              client token of a rename
 * 08 | bucket id | key, escaped | 00 00 | upload id    upload that was completed
 * 09 | u64 ms | key of a row          when a row of kind 07 or 08 expires
 * 0a | row id                         KMS key ring
 * 0b | node id                        member of the cluster
 * 0c | zone                           node that founds the zone's group
 * 0c | / | scope                      layout; without a scope, what layouts are planned from
 * 0c | !closed                        in a zone's group: that it takes no new buckets
 * 0c | !groups                        the groups on chosen nodes
 * 0d | u64 ms | 16 random bytes       calls that one entry carried out
 * 0e | bucket id | key, escaped | 00 00 | u64   older version or delete marker, the newest first
 * 0f | bucket id | key                which of these is the version null
 * 10                                  that the last entry is this node's, which has no peers
 * 11 | ...                            outboxes, see {@link OutboxRow}
 * 12 | row id                         batch jobs
 * </pre>
 *
 * Escaped: each 00 becomes 00 ff, so that 00 00 ends the key and sorts before any longer one.
 */
public final class RowKeys {
  /** Kind of the one row with the last applied entry. */
  public static final byte META = 0;

  /** Kind of bucket rows; all rows but the position's are of this kind or a greater one. */
  public static final byte BUCKET = 1;

  /** Kind of object rows. */
  public static final byte OBJECT = 2;

  /** Kind of extent rows. */
  public static final byte EXTENT = 3;

  /** Kind of rows of uploads in progress. */
  public static final byte UPLOAD = 4;

  /** Kind of rows of garbage blobs, ordered by time. */
  public static final byte GARBAGE = 5;

  /** Kind of rows of garbage blobs, by id. */
  public static final byte GARBAGE_BLOB = 6;

  /** Kind of client token rows. */
  public static final byte TOKEN = 7;

  /** Kind of rows of completed uploads. */
  public static final byte COMPLETED = 8;

  /** Kind of rows with the expiry of another row. */
  public static final byte EXPIRY = 9;

  /** Kind of KMS key ring rows. */
  public static final byte KEY_RING = 10;

  /** Kind of cluster member rows. */
  public static final byte MEMBER = 11;

  /** Kind of rows that name the founder of a zone's group. */
  public static final byte FOUNDER = 12;

  /** Kind of rows of calls that were carried out. */
  public static final byte CALLS = 13;

  /** Kind of rows of older versions and delete markers. */
  public static final byte VERSION = 14;

  private static final byte NULL_VERSION = 15;

  /** Kind of the one row that says how log entries are protected. */
  public static final byte PROOF = 16;

  /** Kind of the rows of outboxes. */
  public static final byte OUTBOX = 17;

  /** Kind of the rows of batch jobs. */
  public static final byte JOB = 18;

  /** Whether rows of the kind belong to an object or a version of it. */
  static boolean ofObject(byte kind) {
    return kind == OBJECT || kind == EXTENT || kind == VERSION || kind == NULL_VERSION;
  }

  /** Length of an id in bytes; its text has two hex digits for each. */
  public static final int ID_BYTES = 16;

  /** Length of the prefix before the key in object and upload rows. */
  static final int BUCKET_PREFIX_BYTES = 1 + ID_BYTES;

  private RowKeys() {}

  /** The key of the row with the last applied entry. */
  public static byte[] meta() {
    return new byte[] {META};
  }

  /** The key prefix of all rows of a kind. */
  public static byte[] kind(byte kind) {
    return new byte[] {kind};
  }

  /** A key after those of all rows. */
  public static byte[] end() {
    return new byte[] {(byte) 0xff};
  }

  /** The key of a bucket's row. */
  public static byte[] bucket(String name) {
    return join(kind(BUCKET), utf8(name));
  }

  /** The name in a key that consists of a kind and a name, such as that of a bucket. */
  public static String nameIn(byte[] rowKey) {
    return new String(rowKey, 1, rowKey.length - 1, StandardCharsets.UTF_8);
  }

  /** The key prefix of a bucket's objects. */
  public static byte[] objects(String bucketId) {
    return join(kind(OBJECT), RowWriter.parseId(bucketId));
  }

  /** The key of an object's row. */
  public static byte[] object(String bucketId, String key) {
    return join(objects(bucketId), utf8(key));
  }

  /** The object key in the key of an object's row. */
  public static byte[] objectName(byte[] rowKey) {
    return Arrays.copyOfRange(rowKey, BUCKET_PREFIX_BYTES, rowKey.length);
  }

  /** The key prefix of an extent group. */
  public static byte[] extents(String bucketId, String group) {
    return join(kind(EXTENT), RowWriter.parseId(bucketId), RowWriter.parseId(group));
  }

  /** The key of the extent with a part number. */
  public static byte[] extent(String bucketId, String group, int number) {
    return join(extents(bucketId, group), ByteBuffer.allocate(4).putInt(number).array());
  }

  /** The key prefix of the group of an extent's row. */
  public static byte[] extentsOf(byte[] rowKey) {
    return Arrays.copyOf(rowKey, Math.min(rowKey.length, BUCKET_PREFIX_BYTES + ID_BYTES));
  }

  /** The part number in the key of an extent's row. */
  public static int extentNumber(byte[] rowKey) {
    return ByteBuffer.wrap(rowKey).getInt(rowKey.length - 4);
  }

  /** The key prefix of a bucket's uploads in progress. */
  public static byte[] uploads(String bucketId) {
    return join(kind(UPLOAD), RowWriter.parseId(bucketId));
  }

  /** The key of the row of an upload in progress. */
  public static byte[] upload(String bucketId, String key, String uploadId) {
    return join(uploads(bucketId), terminated(utf8(key)), utf8(uploadId));
  }

  /** The key of the row of a completed upload. */
  public static byte[] completed(String bucketId, String key, String uploadId) {
    return join(
        kind(COMPLETED), RowWriter.parseId(bucketId), terminated(utf8(key)), utf8(uploadId));
  }

  /** The key prefix of a bucket's older versions and delete markers. */
  public static byte[] versions(String bucketId) {
    return join(kind(VERSION), RowWriter.parseId(bucketId));
  }

  /** The same for one object key. */
  public static byte[] versions(String bucketId, String key) {
    return join(versions(bucketId), terminated(utf8(key)));
  }

  /**
   * The key of the row of an older version or delete marker.
   *
   * @param order see {@link ObjectVersion}
   */
  public static byte[] version(String bucketId, String key, long order) {
    return join(versions(bucketId, key), u64(~order));
  }

  /** The key of the row with the order of the version {@code null}, if that is an older version. */
  public static byte[] nullVersion(String bucketId, String key) {
    return join(kind(NULL_VERSION), RowWriter.parseId(bucketId), utf8(key));
  }

  /** The object key in the key of a version's row. */
  public static byte[] versionName(byte[] rowKey) {
    return uploadName(rowKey).key();
  }

  /** The object key and upload id in the key of an upload's row. */
  public record UploadName(byte[] key, String uploadId) {}

  /** Parses the key of an upload's row; fails with {@link CorruptRowException}. */
  public static UploadName uploadName(byte[] rowKey) {
    var key = new ByteArrayOutputStream(rowKey.length);
    var at = BUCKET_PREFIX_BYTES;
    while (at + 1 < rowKey.length && (rowKey[at] != 0 || rowKey[at + 1] != 0)) {
      key.write(rowKey[at]);
      at += rowKey[at] == 0 ? 2 : 1;
    }
    if (at + 2 > rowKey.length) {
      throw new CorruptRowException("an upload's row key without a terminator");
    }
    return new UploadName(
        key.toByteArray(),
        new String(rowKey, at + 2, rowKey.length - at - 2, StandardCharsets.UTF_8));
  }

  /** The extent group of an upload's parts; they keep it when the upload is completed. */
  public static String uploadGroup(String key, String uploadId) {
    var digest = Hashes.sha256();
    digest.update(terminated(utf8(key)));
    return HexFormat.of().formatHex(digest.digest(utf8(uploadId)), 0, ID_BYTES);
  }

  /** The key of the row of a garbage blob, by time. */
  public static byte[] garbage(Instant since, String blobId) {
    return join(kind(GARBAGE), u64(since.toEpochMilli()), RowWriter.parseId(blobId));
  }

  /** The key of the row of a garbage blob, by its id. */
  public static byte[] garbageBlob(String blobId) {
    return join(kind(GARBAGE_BLOB), RowWriter.parseId(blobId));
  }

  /** The key of a client token's row. */
  public static byte[] token(String bucketId, String token) {
    return join(kind(TOKEN), RowWriter.parseId(bucketId), utf8(token));
  }

  /** The key of the row with the expiry of {@code row}. */
  public static byte[] expiry(Instant when, byte[] row) {
    return join(kind(EXPIRY), u64(when.toEpochMilli()), row);
  }

  /** The key of the expiring row in the key of an expiry row. */
  public static byte[] expiring(byte[] expiryKey) {
    return Arrays.copyOfRange(expiryKey, 9, expiryKey.length);
  }

  /** The key of a key ring row; for a prefix of ids, the key prefix of all these. */
  public static byte[] keyRing(String id) {
    return join(kind(KEY_RING), utf8(id));
  }

  /** The key of a row of the batch jobs; for a prefix of ids, the key prefix of all these. */
  public static byte[] job(String id) {
    return join(kind(JOB), utf8(id));
  }

  /** The key of a member's row. */
  public static byte[] member(String nodeId) {
    return join(kind(MEMBER), utf8(nodeId));
  }

  /** The key of the row that closes a zone to new buckets. No zone can have this name. */
  public static byte[] closedZone() {
    return founder("!closed");
  }

  /** The key of the row with the founder of a zone's group. */
  public static byte[] founder(String zone) {
    return join(kind(FOUNDER), utf8(zone));
  }

  /**
   * @param random 16 bytes that distinguish the rows of one millisecond
   */
  public static byte[] calls(Instant when, byte[] random) {
    return join(kind(CALLS), u64(when.toEpochMilli()), random);
  }

  /** Escapes zero bytes so that no two follow each other; keeps the order. */
  public static byte[] escaped(byte[] key) {
    var escaped = new ByteArrayOutputStream(key.length + 8);
    for (var octet : key) {
      escaped.write(octet);
      if (octet == 0) {
        escaped.write(0xff);
      }
    }
    return escaped.toByteArray();
  }

  static byte[] terminated(byte[] key) {
    return join(escaped(key), new byte[2]);
  }

  /** Eight bytes, big endian. */
  public static byte[] u64(long value) {
    return ByteBuffer.allocate(8).putLong(value).array();
  }

  /** The UTF-8 bytes of a name, whose order is that of the rows. */
  public static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Concatenates the arrays. */
  public static byte[] join(byte[]... pieces) {
    var length = 0;
    for (var piece : pieces) {
      length += piece.length;
    }
    var joined = new byte[length];
    var at = 0;
    for (var piece : pieces) {
      System.arraycopy(piece, 0, joined, at, piece.length);
      at += piece.length;
    }
    return joined;
  }

  /** Whether {@code bytes} starts with {@code prefix}. */
  public static boolean startsWith(byte[] bytes, byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }

  /**
   * The exclusive upper bound of all keys that start with {@code prefix}, which must not be all ff.
   */
  public static byte[] prefixEnd(byte[] prefix) {
    var end = prefix.length;
    while (end > 0 && prefix[end - 1] == (byte) 0xff) {
      end--;
    }
    if (end == 0) {
      throw new IllegalArgumentException("a prefix of ff bytes has no upper bound");
    }
    var successor = Arrays.copyOf(prefix, end);
    successor[end - 1]++;
    return successor;
  }
}
