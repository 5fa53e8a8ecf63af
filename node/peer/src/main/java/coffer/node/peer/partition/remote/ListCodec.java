package coffer.node.peer.partition.remote;

import coffer.node.peer.PeerRefusal;
import coffer.node.peer.partition.Cut;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.SplitDigest;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.BodyCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The parts of the calls for a list, as {@code docs/design/formats.md} describes them. Each
 * sequence begins with its length, so that an answer which is cut short never looks complete.
 */
final class ListCodec {
  /** The most entries in a page, and the most blobs that one call looks up. */
  static final int ENTRIES_MAX = 2048;

  /** The most blobs that one scan looks for. */
  static final int SOUGHT_MAX = 1 << 17;

  private static final int ID_BYTES = PieceId.BLOB_DIGITS / 2;
  private static final int POSITION_BYTES_MAX = 1024;

  private ListCodec() {}

  /** Writes a message or a part of it. */
  interface Writing<T> {
    void to(DataOutput out, T value) throws IOException;
  }

  /** Reads a message or a part of it. */
  interface Reading<T> {
    T from(DataInput in) throws IOException;
  }

  /** A {@link ListedBlob} without its scope, which both sides know from the group. */
  record Entry(String blobId, long storedBytes, boolean garbage) {
    static List<Entry> of(List<ListedBlob> blobs) {
      return blobs.stream()
          .map(blob -> new Entry(blob.blobId(), blob.storedBytes(), blob.garbage()))
          .toList();
    }

    static List<ListedBlob> in(Scope scope, List<Entry> entries) {
      return entries.stream()
          .map(entry -> new ListedBlob(scope, entry.blobId, entry.storedBytes, entry.garbage))
          .toList();
    }
  }

  /** A {@link Cut} without the scope of its blobs. */
  record CutEntries(SplitDigest older, List<Entry> newest) {}

  /** The codec of a body that is exactly one message. */
  static <T> BodyCodec<T> message(Writing<T> writing, Reading<T> reading) {
    return new BodyCodec<>(
        value -> {
          var bytes = new ByteArrayOutputStream();
          try {
            writing.to(new DataOutputStream(bytes), value);
          } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
          }
          return bytes.toByteArray();
        },
        body -> {
          var in = new DataInputStream(new ByteArrayInputStream(body));
          var value = reading.from(in);
          require(in.available() == 0, "bytes after the end of the message");
          return value;
        });
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** Reads a number from 0 to {@code max}. */
  static int readNumber(DataInput in, int max) throws IOException {
    int number = in.readInt();
    if (number < 0 || number > max) {
      throw PeerRefusal.MALFORMED.because("a number outside 0 to " + max);
    }
    return number;
  }

  static int readPartition(DataInput in) throws IOException {
    return readNumber(in, Partitions.COUNT - 1);
  }

  private static <T> List<T> readAll(DataInput in, int max, Reading<T> element) throws IOException {
    var all = new ArrayList<T>();
    for (int left = readNumber(in, max); left > 0; left--) {
      all.add(element.from(in));
    }
    return all;
  }

  private static void writeId(DataOutput out, String blobId) throws IOException {
    require(blobId.length() == PieceId.BLOB_DIGITS, "not a blob id");
    out.write(HexFormat.of().parseHex(blobId));
  }

  private static String readId(DataInput in) throws IOException {
    var id = new byte[ID_BYTES];
    in.readFully(id);
    return HexFormat.of().formatHex(id);
  }

  static void writeIds(DataOutput out, Collection<String> blobIds) throws IOException {
    out.writeInt(blobIds.size());
    for (var blobId : blobIds) {
      writeId(out, blobId);
    }
  }

  static List<String> readIds(DataInput in, int max) throws IOException {
    return readAll(in, max, ListCodec::readId);
  }

  static void writeEntries(DataOutput out, List<Entry> entries) throws IOException {
    out.writeInt(entries.size());
    for (var entry : entries) {
      writeId(out, entry.blobId());
      out.writeLong(entry.storedBytes());
      out.writeBoolean(entry.garbage());
    }
  }

  static List<Entry> readEntries(DataInput in) throws IOException {
    return readAll(in, ENTRIES_MAX, _ -> new Entry(readId(in), in.readLong(), in.readBoolean()));
  }

  private static void writeSplit(DataOutput out, SplitDigest split) throws IOException {
    for (var digest : List.of(split.all(), split.codable())) {
      out.writeLong(digest.count());
      if (digest.count() != 0) {
        out.writeLong(digest.high());
        out.writeLong(digest.low());
      }
    }
  }

  private static SplitDigest readSplit(DataInput in) throws IOException {
    return new SplitDigest(readDigest(in), readDigest(in));
  }

  private static Digest readDigest(DataInput in) throws IOException {
    long count = in.readLong();
    return count == 0 ? Digest.EMPTY : new Digest(count, in.readLong(), in.readLong());
  }

  /** Leaves out the partitions that have no blobs. */
  static void writeDigests(DataOutput out, List<SplitDigest> digests) throws IOException {
    var filled =
        IntStream.range(0, digests.size())
            .filter(at -> digests.get(at).all().count() != 0)
            .toArray();
    out.writeInt(filled.length);
    for (int partition : filled) {
      out.writeInt(partition);
      writeSplit(out, digests.get(partition));
    }
  }

  static List<SplitDigest> readDigests(DataInput in) throws IOException {
    var digests = new ArrayList<>(Collections.nCopies(Partitions.COUNT, SplitDigest.EMPTY));
    for (int left = readNumber(in, Partitions.COUNT); left > 0; left--) {
      digests.set(readPartition(in), readSplit(in));
    }
    return digests;
  }

  static void writeCut(DataOutput out, Optional<CutEntries> cut) throws IOException {
    out.writeBoolean(cut.isPresent());
    if (cut.isPresent()) {
      writeSplit(out, cut.get().older());
      writeEntries(out, cut.get().newest());
    }
  }

  static Optional<CutEntries> readCut(DataInput in) throws IOException {
    return in.readBoolean()
        ? Optional.of(new CutEntries(readSplit(in), readEntries(in)))
        : Optional.empty();
  }

  /** Writes where a scan goes on. */
  static void writePosition(DataOutput out, byte[] position) throws IOException {
    out.writeInt(position.length);
    out.write(position);
  }

  static byte[] readPosition(DataInput in) throws IOException {
    var position = new byte[readNumber(in, POSITION_BYTES_MAX)];
    in.readFully(position);
    return position;
  }

  static void writeScanned(DataOutput out, ReplicaList.Scanned step) throws IOException {
    writeIds(out, step.blobIds());
    out.writeBoolean(step.next().isPresent());
    if (step.next().isPresent()) {
      writePosition(out, step.next().get());
    }
  }

  static ReplicaList.Scanned readScanned(DataInput in) throws IOException {
    return new ReplicaList.Scanned(
        readIds(in, SOUGHT_MAX),
        in.readBoolean() ? Optional.of(readPosition(in)) : Optional.empty());
  }
}
