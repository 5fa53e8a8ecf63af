package coffer.node.object.filesystem;

import coffer.kms.ring.RowCodec;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Hashes;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import java.io.IOException;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The metadata of files, in the form of objects. */
final class FileMetadata {
  private static final String ATTRIBUTE = "coffer";
  private static final String OF_S3 = "x-amz-";
  private static final String EMPTY_MD5 = "d41d8cd98f00b204e9800998ecf8427e";
  private static final RowCodec<FileRecord> CODEC = new RowCodec<>(FileRecord.class);

  private FileMetadata() {}

  /** Reads the record of a file; empty if it was never written through S3. */
  static Optional<FileRecord> read(Path file) {
    var view = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
    if (view == null) {
      return Optional.empty();
    }
    try {
      var value = ByteBuffer.allocate(view.size(ATTRIBUTE));
      view.read(ATTRIBUTE, value);
      return Optional.of(CODEC.decode(value.array()));
    } catch (IOException | IllegalStateException none) {
      return Optional.empty();
    }
  }

  /**
   * Stores the record of a file whose bytes are complete. Fails with NotImplemented if the client
   * sent metadata and the file system has no extended attributes.
   */
  static void write(Path file, FileRecord draft) throws IOException {
    var attributes = Files.readAttributes(file, BasicFileAttributes.class);
    var value = CODEC.encode(draft.at(attributes.size(), modified(attributes)));
    boolean needed = draft.headers().keySet().stream().anyMatch(name -> name.startsWith(OF_S3));
    if (!write(file, value) && needed) {
      throw new StoreException(
          Failure.NOT_SUPPORTED,
          "This file system cannot store metadata and tags: it has no extended attributes, or no"
              + " room for them.");
    }
  }

  private static boolean write(Path file, byte[] value) {
    var view = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
    try {
      return view != null && view.write(ATTRIBUTE, ByteBuffer.wrap(value)) == value.length;
    } catch (IOException unsupported) {
      return false;
    }
  }

  static long modified(BasicFileAttributes attributes) {
    return attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS);
  }

  /** Describes a file. Its checksum and ETag are only known if no other program changed it. */
  static ObjectInfo of(String key, Path file, BasicFileAttributes attributes) {
    var record = read(file);
    var current =
        record.filter(
            of -> of.size() == attributes.size() && of.modified() == modified(attributes));
    return new ObjectInfo(
        key,
        attributes.size(),
        current.map(FileRecord::etag).orElseGet(() -> etag(attributes)),
        attributes.lastModifiedTime().toInstant(),
        record.map(FileRecord::headers).orElseGet(() -> guessed(key)),
        ObjectEncryption.SSE_S3,
        current.flatMap(FileRecord::sum),
        List.of());
  }

  /** Describes a directory, whose key ends in a slash. */
  static ObjectInfo ofDirectory(String key, BasicFileAttributes attributes) {
    return new ObjectInfo(
        key,
        0,
        EMPTY_MD5,
        attributes.lastModifiedTime().toInstant(),
        Map.of("content-type", "application/x-directory"),
        ObjectEncryption.SSE_S3,
        Optional.empty(),
        List.of());
  }

  private static Map<String, String> guessed(String key) {
    var type = URLConnection.guessContentTypeFromName(key);
    return Map.of("content-type", type == null ? "binary/octet-stream" : type);
  }

  /** Changes with each write of the file. The ending says that it is no MD5 of the bytes. */
  static String etag(BasicFileAttributes attributes) {
    var state = attributes.fileKey() + "/" + attributes.size() + "/" + modified(attributes);
    return md5(state.getBytes(StandardCharsets.UTF_8)) + "-1";
  }

  static String md5(byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.md5().digest(bytes));
  }
}
