package coffer.http.batch.manifest;

import coffer.store.checksum.Hashes;
import coffer.store.job.Destination;
import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Rows that a job writes as a series of files, only one of which is in memory. The same rows give
 * the same files, so a second attempt overwrites the first. Blocks.
 */
public final class RowFiles {
  /** Leaves room for rows that compression makes longer. */
  private static final int ROW_BYTES_MAX = JobObjects.FILE_BYTES_MAX - (64 << 10);

  private final JobObjects objects;
  private final Destination destination;
  private final Format format;
  private final IntFunction<String> keys;
  private final ByteArrayOutputStream rows = new ByteArrayOutputStream();
  private final List<File> files = new ArrayList<>();

  /**
   * The form in which rows are stored.
   *
   * @param encoding from rows to the content of a file
   */
  public record Format(String contentType, UnaryOperator<byte[]> encoding) {}

  /**
   * A file that is stored.
   *
   * @param md5 of its content, in hex
   */
  public record File(String key, long size, String md5) {}

  /**
   * @param keys the key of each file, by its number from 0
   */
  public RowFiles(
      JobObjects objects, Destination destination, Format format, IntFunction<String> keys) {
    this.objects = objects;
    this.destination = destination;
    this.format = format;
    this.keys = keys;
  }

  /** Adds a row, which has its line break. */
  public void add(String row) {
    var bytes = row.getBytes(StandardCharsets.UTF_8);
    if (rows.size() + bytes.length > ROW_BYTES_MAX) {
      store();
    }
    rows.writeBytes(bytes);
  }

  /** Stores the last file, and returns all; there is none without rows. */
  public List<File> finish() {
    store();
    return List.copyOf(files);
  }

  private void store() {
    if (rows.size() > 0) {
      var content = format.encoding().apply(rows.toByteArray());
      var key = keys.apply(files.size());
      objects.write(destination, key, format.contentType(), content);
      files.add(new File(key, content.length, md5Hex(content)));
      rows.reset();
    }
  }

  /** Stores the {@code manifest.json} of a job's folder, which announces its files. */
  public static Manifest.Location announce(
      JobObjects objects, Destination destination, String folder, Map<String, Object> manifest) {
    var content = Json.write(manifest).getBytes(StandardCharsets.UTF_8);
    if (content.length > JobObjects.FILE_BYTES_MAX) {
      throw new JobException(
          "InvalidRequest", "The list of the job's files is larger than 8 MiB. Divide the job.");
    }
    return objects.write(destination, folder + "manifest.json", "application/json", content);
  }

  /** The MD5 by which manifests identify files. */
  public static String md5Hex(byte[] content) {
    return HexFormat.of().formatHex(Hashes.md5().digest(content));
  }
}
