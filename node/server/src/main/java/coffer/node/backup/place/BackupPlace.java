package coffer.node.backup.place;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * A place for the files of backups. Names are relative paths with {@code /}; a file appears whole
 * or not at all. Methods block, and may be called by several threads.
 */
public interface BackupPlace extends AutoCloseable {

  /** The content of a new file. */
  interface Content {
    long length();

    /**
     * Returns the next bytes. Each is read once, in order.
     *
     * @param length at most the rest
     */
    byte[] read(long offset, int length) throws IOException;

    /** The first bytes of an array. */
    static Content of(byte[] bytes, int length) {
      return new Content() {
        @Override
        public long length() {
          return length;
        }

        @Override
        public byte[] read(long offset, int wanted) {
          return Arrays.copyOfRange(bytes, (int) offset, (int) offset + wanted);
        }
      };
    }
  }

  /**
   * Stores a file, or replaces it. Returns when it is durable.
   *
   * @throws IOException also when the place is full; there is no new file then
   */
  void write(String name, Content content) throws IOException;

  default void write(String name, byte[] content) throws IOException {
    write(name, Content.of(content, content.length));
  }

  /**
   * Opens a file.
   *
   * @throws java.io.FileNotFoundException when there is none
   */
  InputStream read(String name) throws IOException;

  /** As {@link #read}, with zeros for unreadable sectors if the place can read past them. */
  default InputStream readDamaged(String name) throws IOException {
    return read(name);
  }

  /**
   * Rewrites damaged files that have a second copy, and reports each. Call it under a lock of the
   * place.
   */
  default void repair(Consumer<String> report) throws IOException {}

  /**
   * The files in a folder with their lengths; empty when there is no such folder. For folders that
   * do not grow with the store.
   */
  SortedMap<String, Long> list(String folder) throws IOException;

  /** A receiver of files. */
  @FunctionalInterface
  interface Visitor {
    void file(String name, long bytes) throws IOException;
  }

  /** As {@link #list}, in any order and without holding them. The visitor may delete its file. */
  default void forEach(String folder, Visitor visitor) throws IOException {
    for (var file : list(folder).entrySet()) {
      visitor.file(file.getKey(), file.getValue());
    }
  }

  /** Deletes a file, if there is one. */
  void delete(String name) throws IOException;

  /** Removes what interrupted writes have left; call while nothing is written. */
  default void clean() throws IOException {}

  @Override
  default void close() {}
}
