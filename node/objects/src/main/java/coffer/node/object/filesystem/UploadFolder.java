package coffer.node.object.filesystem;

import coffer.kms.ring.RowCodec;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.PartChecksums;
import coffer.store.object.Uploads.Part;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.Ascii;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The multipart uploads of a directory tree: a folder each, with the file {@code upload} and two
 * files for each part, its bytes and {@code part-N}, which names them. All calls block.
 */
final class UploadFolder {
  private static final int ID_CHARS = 48;
  private static final String FOLDER = "upload-";
  private static final String HEAD = "upload";
  private static final String PART = "part-";
  private static final RowCodec<Head> HEADS = new RowCodec<>(Head.class);
  private static final RowCodec<PartRow> PARTS = new RowCodec<>(PartRow.class);

  private final OpenDirectory own;

  UploadFolder(OpenDirectory own) {
    this.own = own;
  }

  private record Head(
      String key,
      long initiated,
      Map<String, String> headers,
      @Nullable String algorithm,
      @Nullable String type,
      String initiator) {}

  /**
   * @param file the name of the file with its bytes
   * @param others further checksums; absent in rows of earlier releases
   */
  private record PartRow(
      int number,
      long size,
      long modified,
      FileRecord record,
      String file,
      @Nullable List<Checksum> others) {}

  /** A part with all its checksums. */
  record StoredPart(Part part, PartChecksums checksums) {}

  /** Returns a new ID. It begins with the time, since S3 lists the oldest upload of a key first. */
  static String newId(Instant initiated) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, initiated);
    return HexFormat.of().toHexDigits(micros) + UUID.randomUUID().toString().replace("-", "");
  }

  void create(Upload upload) throws IOException {
    try (var folder = own.enterOrCreate(FOLDER + upload.uploadId())) {
      var head =
          new Head(
              upload.key(),
              upload.initiated().toEpochMilli(),
              upload.headers(),
              upload.checksumAlgorithm().map(Enum::name).orElse(null),
              upload.checksumType().map(Enum::name).orElse(null),
              upload.initiator());
      write(folder, HEAD, HEADS.encode(head));
    }
  }

  private static void write(OpenDirectory folder, String name, byte[] content) throws IOException {
    var draft = folder.entry("draft-" + UUID.randomUUID());
    Files.write(draft, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.DSYNC);
    Files.move(draft, folder.entry(name), StandardCopyOption.ATOMIC_MOVE);
    folder.force();
  }

  /** Opens the folder of an upload. Its ID may be any text that a client has sent. */
  private OpenDirectory enter(String uploadId) throws IOException {
    if (uploadId.length() != ID_CHARS || !Ascii.only(uploadId, Ascii::isLowerHex)) {
      throw new NoSuchFileException(uploadId);
    }
    return own.enter(FOLDER + uploadId);
  }

  Optional<Upload> find(String uploadId) throws IOException {
    try (var folder = enter(uploadId)) {
      var head = HEADS.decode(Files.readAllBytes(folder.entry(HEAD)));
      return Optional.of(
          new Upload(
              head.key(),
              uploadId,
              Instant.ofEpochMilli(head.initiated()),
              head.headers(),
              ObjectEncryption.SSE_S3,
              EtagRule.MD5,
              Optional.ofNullable(head.algorithm()).map(ChecksumAlgorithm::valueOf),
              Optional.ofNullable(head.type()).map(Checksum.Type::valueOf),
              head.initiator()));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }

  /** All uploads, sorted by key and ID. */
  List<Upload> all() throws IOException {
    var all = new ArrayList<Upload>();
    try (var folders = Files.newDirectoryStream(own.itself(), FOLDER + "*")) {
      for (var folder : folders) {
        var name = String.valueOf(folder.getFileName());
        find(name.substring(FOLDER.length())).ifPresent(all::add);
      }
    }
    all.sort(Comparator.comparing(Upload::key, FileKey.ORDER).thenComparing(Upload::uploadId));
    return all;
  }

  /** Removes the remains of uploads whose deletion was interrupted. */
  void removeDeleted() throws IOException {
    try (var folders = Files.newDirectoryStream(own.itself(), FOLDER + "*")) {
      for (var folder : folders) {
        var uploadId = String.valueOf(folder.getFileName()).substring(FOLDER.length());
        if (find(uploadId).isEmpty()) {
          delete(uploadId);
        }
      }
    }
  }

  /** Adds a part whose bytes are in {@code written}, in place of one with the same number. */
  Part put(
      String uploadId,
      int number,
      Path written,
      FileRecord record,
      List<Checksum> others,
      long modified)
      throws IOException {
    try (var folder = enter(uploadId)) {
      var name = "bytes-" + UUID.randomUUID();
      Files.move(written, folder.entry(name), StandardCopyOption.ATOMIC_MOVE);
      var before = row(folder, number);
      var size = Files.size(folder.entry(name));
      var row = new PartRow(number, size, modified, record, name, others);
      write(folder, PART + number, PARTS.encode(row));
      if (before.isPresent()) {
        Files.deleteIfExists(folder.entry(before.get().file()));
      }
      return part(row);
    } catch (NoSuchFileException aborted) {
      throw new StoreException(Failure.NO_SUCH_UPLOAD);
    } finally {
      Files.deleteIfExists(written);
    }
  }

  private static Optional<PartRow> row(OpenDirectory folder, int number) throws IOException {
    try {
      return Optional.of(PARTS.decode(Files.readAllBytes(folder.entry(PART + number))));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }

  private static Part part(PartRow row) {
    return new Part(
        row.number(),
        row.size(),
        row.record().etag(),
        Instant.ofEpochMilli(row.modified()),
        row.record().sum());
  }

  /** The parts, sorted by number. */
  List<Part> parts(String uploadId) throws IOException {
    return storedParts(uploadId).stream().map(StoredPart::part).toList();
  }

  /** The same with their checksums. */
  List<StoredPart> storedParts(String uploadId) throws IOException {
    var parts = new ArrayList<StoredPart>();
    try (var folder = enter(uploadId);
        var files = Files.newDirectoryStream(folder.itself(), PART + "*")) {
      for (var file : files) {
        var row = PARTS.decode(Files.readAllBytes(file));
        var others = row.others() == null ? List.<Checksum>of() : row.others();
        parts.add(
            new StoredPart(part(row), new PartChecksums(row.size(), row.record().sum(), others)));
      }
    } catch (NoSuchFileException aborted) {
      throw new StoreException(Failure.NO_SUCH_UPLOAD);
    }
    parts.sort(Comparator.comparingInt(stored -> stored.part().number()));
    return parts;
  }

  /** Joins parts in a new file, whose bytes are then on the disk. */
  Path join(String uploadId, List<Part> parts) throws IOException {
    var joined = own.newFile();
    try (var folder = enter(uploadId);
        var out =
            FileChannel.open(joined, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (var part : parts) {
        append(folder, part, out);
      }
      out.force(true);
      return joined;
    } catch (IOException | RuntimeException failed) {
      Files.deleteIfExists(joined);
      throw failed;
    }
  }

  /** Fails with InvalidPart if the part has been uploaded again since it was checked. */
  private static void append(OpenDirectory folder, Part part, FileChannel out) throws IOException {
    var row =
        row(folder, part.number()).orElseThrow(() -> new StoreException(Failure.NO_SUCH_UPLOAD));
    if (!part(row).equals(part)) {
      throw invalid(part, "was replaced during the completion");
    }
    try (var in = FileChannel.open(folder.entry(row.file()), StandardOpenOption.READ)) {
      for (long at = 0; at < row.size(); ) {
        long copied = in.transferTo(at, row.size() - at, out);
        if (copied == 0) {
          throw invalid(part, "has lost its end on the disk. Upload it again");
        }
        at += copied;
      }
    } catch (NoSuchFileException gone) {
      throw invalid(part, "was replaced or deleted during the completion");
    }
  }

  private static StoreException invalid(Part part, String why) {
    return new StoreException(
        Failure.INVALID_PART,
        "Part " + part.number() + " " + why + ".",
        Map.of("PartNumber", String.valueOf(part.number())));
  }

  /** Deletes an upload with its parts; returns whether it existed. */
  boolean delete(String uploadId) throws IOException {
    try (var folder = enter(uploadId)) {
      Files.deleteIfExists(folder.entry(HEAD));
      folder.force();
      try (var files = Files.newDirectoryStream(folder.itself())) {
        for (var file : files) {
          Files.deleteIfExists(file);
        }
      }
      Files.deleteIfExists(own.entry(FOLDER + uploadId));
      return true;
    } catch (NoSuchFileException none) {
      return false;
    }
  }
}
