package coffer.clients;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import coffer.node.runtime.DiskErrors;
import coffer.node.storage.file.Inodes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A file system in a file, mounted over a loop device. Needs root. */
final class LoopDisk implements AutoCloseable {
  /**
   * {@code EXT4_IOC_SHUTDOWN}, which XFS shares, and its flag to leave the journal as the disk has
   * it.
   */
  private static final long SHUTDOWN = 0x8004587dL;

  private static final int NO_LOG_FLUSH = 2;
  private static final int UNMOUNT_ATTEMPTS = 30;

  /** A file system, with the command that makes it. */
  enum Format {
    EXT4("mkfs.ext4 -q -F"),
    XFS("mkfs.xfs -q -f"),
    XFS_16_KIB_BLOCKS("mkfs.xfs -q -f -b size=16384"),
    BTRFS("mkfs.btrfs -q -f");

    private final String command;

    Format(String command) {
      this.command = command;
    }
  }

  private final Path image;
  private final Path folder;

  /** The disk that holds the image, and whose power is cut in its place: Btrfs has no shutdown. */
  private final Optional<LoopDisk> outer;

  private LoopDisk(Path image, Path folder, Optional<LoopDisk> outer) {
    this.outer = outer;
    this.image = image;
    this.folder = folder;
  }

  static LoopDisk make(long bytes) throws IOException {
    return make(Format.EXT4, bytes);
  }

  /** Skips the test, saying so, where this machine does not let us. */
  static LoopDisk make(Format format, long bytes) throws IOException {
    var outer = format == Format.BTRFS ? Optional.of(make(2 * bytes)) : Optional.<LoopDisk>empty();
    var image =
        outer.isPresent()
            ? outer.get().folder.resolve("image")
            : Files.createTempFile("coffer-disk", ".image");
    var folder = Files.createTempDirectory("coffer-disk");
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(bytes);
    }
    var disk = new LoopDisk(image, folder, outer);
    try {
      run(
          Stream.concat(Stream.of(format.command.split(" ")), Stream.of(image.toString()))
              .toArray(String[]::new));
      disk.mount();
    } catch (IOException refused) {
      Files.deleteIfExists(image);
      Files.deleteIfExists(folder);
      if (outer.isPresent()) {
        outer.get().close();
      }
      System.err.println("NOT TESTED, since " + format + " cannot be mounted here: " + refused);
      Assumptions.abort(
          "NOT TESTED: needs root, loop devices and " + format + ": " + refused.getMessage());
    }
    return disk;
  }

  Path folder() {
    return folder;
  }

  /** The raw blocks, which are complete after a {@link #flush}. */
  Path image() {
    return image;
  }

  /**
   * Copies a tree as a killed process may leave it: all of it can be read, and some of it is not on
   * the disk yet.
   *
   * @param unflushed tells such files by their names
   */
  void copyUnflushed(Path from, String name, Predicate<String> unflushed) throws IOException {
    try (var files = Files.walk(from)) {
      // A killed node leaves its socket.
      for (var file : files.filter(one -> !one.toString().endsWith(".sock")).toList()) {
        var copy = folder.resolve(name).resolve(from.relativize(file).toString());
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        if (Files.isRegularFile(copy) && !unflushed.test(copy.getFileName().toString())) {
          try (var channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
            channel.force(true);
          }
        }
      }
    }
  }

  /** From here on nothing reaches the disk, and what was not synced is lost. */
  @SuppressWarnings("restricted") // the JDK has no ioctl of its own
  void cutPower() throws Throwable {
    if (outer.isPresent()) {
      outer.get().cutPower();
      return;
    }
    var linker = Linker.nativeLinker();
    var open =
        linker.downcallHandle(
            linker.defaultLookup().find("open").orElseThrow(),
            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    var ioctl =
        linker.downcallHandle(
            linker.defaultLookup().find("ioctl").orElseThrow(),
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            Linker.Option.firstVariadicArg(2));
    var close =
        linker.downcallHandle(
            linker.defaultLookup().find("close").orElseThrow(),
            FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    try (var arena = Arena.ofConfined()) {
      int descriptor = (int) open.invoke(arena.allocateFrom(folder.toString()), 0);
      int answer =
          (int) ioctl.invoke(descriptor, SHUTDOWN, arena.allocateFrom(JAVA_INT, NO_LOG_FLUSH));
      int closed = (int) close.invoke(descriptor);
      if (descriptor < 0 || answer != 0 || closed != 0) {
        throw new IOException("the file system was not shut down");
      }
    }
  }

  /** Makes every write hang until the result is closed. */
  AutoCloseable freeze() throws IOException {
    run("fsfreeze", "--freeze", folder.toString());
    return () -> run("fsfreeze", "--unfreeze", folder.toString());
  }

  /** After every process that used it has ended. */
  void remount() throws IOException {
    unmount();
    if (outer.isPresent()) {
      outer.get().remount();
    }
    mount();
  }

  /** The loop device of an image on this disk lets it go a moment after its own unmount. */
  private void unmount() throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        run("umount", folder.toString());
        return;
      } catch (IOException busy) {
        if (attempt == UNMOUNT_ATTEMPTS) {
          throw busy;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }

  /** Makes everything durable, as some quiet time would. */
  void flush() throws IOException {
    run("sync", "-f", folder.toString());
  }

  /** After every process that wrote to it has ended. */
  void makeReadOnly() throws IOException {
    run("mount", "-o", "remount,ro", folder.toString());
  }

  /** Fills the disk with another file until only this much is free. */
  void leaveFree(long bytes) throws IOException {
    run(
        "fallocate",
        "-l",
        Long.toString(folder.toFile().getUsableSpace() - bytes),
        folder.resolve("ballast").toString());
  }

  /** Takes every inode with empty files in the folder {@code ballast}. */
  void takeAllInodes() throws IOException {
    var ballast = Files.createDirectory(folder.resolve("ballast"));
    for (long left = Inodes.await(folder).orElseThrow().free(); left > 0; left--) {
      Files.createFile(ballast.resolve(Long.toString(left)));
    }
  }

  /** Takes every block with the file {@code ballast}, also those that are reserved for root. */
  void takeAllBlocks() throws IOException {
    leaveFree(1 << 20);
    try (var out = Files.newOutputStream(folder.resolve("ballast"), StandardOpenOption.APPEND)) {
      while (true) {
        out.write(new byte[1024]);
      }
    } catch (IOException failed) {
      if (!DiskErrors.isFull(failed)) {
        throw failed;
      }
    }
  }

  private void mount() throws IOException {
    run("mount", "-o", "loop", image.toString(), folder.toString());
  }

  private static void run(String... command) throws IOException {
    var process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    // Its output has ended, and so has it.
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + ": " + said.strip());
    }
  }

  @Override
  public void close() throws IOException {
    unmount();
    Files.delete(folder);
    if (outer.isPresent()) {
      outer.get().close();
    } else {
      Files.delete(image);
    }
  }
}
