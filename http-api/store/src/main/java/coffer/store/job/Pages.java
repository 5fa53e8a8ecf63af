package coffer.store.job;

import coffer.kms.ring.KeyRing.Write;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A list of a job that is too long for the memory: its tasks, or their results. Each row has some
 * elements, and is named by the length of the list up to its end. Blocks.
 */
public final class Pages<T> {
  private static final int VERSION = 1;

  private final JobRows rows;
  private final String prefix;
  private final Encoder<T> encoder;
  private final Decoder<T> decoder;

  private interface Encoder<T> {
    void write(DataOutput out, T element) throws IOException;
  }

  private interface Decoder<T> {
    T read(DataInput in) throws IOException;
  }

  private Pages(JobRows rows, String prefix, Encoder<T> encoder, Decoder<T> decoder) {
    this.rows = rows;
    this.prefix = prefix;
    this.encoder = encoder;
    this.decoder = decoder;
  }

  static Pages<Task> ofTasks(JobRows rows, String prefix) {
    return new Pages<>(rows, prefix, Pages::write, Pages::task);
  }

  static Pages<TaskResult> ofResults(JobRows rows, String prefix) {
    return new Pages<>(
        rows,
        prefix,
        (out, result) -> {
          write(out, result.task());
          out.writeShort(result.status());
          out.writeUTF(result.errorCode());
          out.writeUTF(result.message());
        },
        in -> new TaskResult(task(in), in.readShort(), in.readUTF(), in.readUTF()));
  }

  private static void write(DataOutput out, Task task) throws IOException {
    out.writeUTF(task.bucket());
    out.writeUTF(task.key());
    out.writeUTF(task.versionId().orElse(""));
  }

  private static Task task(DataInput in) throws IOException {
    return new Task(
        in.readUTF(), in.readUTF(), Optional.of(in.readUTF()).filter(v -> !v.isEmpty()));
  }

  /** The writes that add elements to a list of this length, for {@link Jobs#change}. */
  public List<Write> append(long length, List<T> elements) {
    if (elements.isEmpty()) {
      return List.of();
    }
    var row = new ByteArrayOutputStream();
    row.write(VERSION);
    try (var out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(row)))) {
      out.writeInt(elements.size());
      for (var element : elements) {
        encoder.write(out, element);
      }
    } catch (IOException tooLong) {
      throw new UncheckedIOException(tooLong);
    }
    return List.of(new Write(id(length + elements.size()), 0, row.toByteArray()));
  }

  private String id(long end) {
    return prefix + "%012x".formatted(end);
  }

  /**
   * The elements from one index up to the length of the list, fetched a row at a time. Fails with
   * {@link JobException} where a row is missing.
   */
  public Iterator<T> read(long from, long length) {
    return new Iterator<>() {
      private long at = from;
      private Iterator<T> page = Collections.emptyIterator();

      @Override
      public boolean hasNext() {
        return at < length;
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        if (!page.hasNext()) {
          page = pageFrom(at).iterator();
        }
        at++;
        return page.next();
      }
    };
  }

  private List<T> pageFrom(long index) {
    for (var row : rows.list(prefix, id(index), 1).toCompletableFuture().join()) {
      var page = decode(row.value());
      long start = Long.parseLong(row.id().substring(prefix.length()), 16) - page.size();
      if (start <= index) {
        return page.subList((int) (index - start), page.size());
      }
    }
    throw new JobException("InternalError", "The job's stored list lacks entry " + index + ".");
  }

  private List<T> decode(byte[] row) {
    var bytes = new ByteArrayInputStream(row);
    if (bytes.read() != VERSION) {
      throw new IllegalStateException("a page of a job has an unknown version");
    }
    try (var in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(bytes)))) {
      var elements = new ArrayList<T>();
      for (int left = in.readInt(); left > 0; left--) {
        elements.add(decoder.read(in));
      }
      return elements;
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }
}
