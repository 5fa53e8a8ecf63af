package coffer.node.object.filesystem;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/**
 * File descriptors of Linux, by {@code openat(2)}. The JDK can open a file relative to a directory,
 * too, but blocks if it is a pipe, and cannot create directories there.
 */
@SuppressWarnings("restricted")
final class Descriptors {
  /** Stands for the working directory; absolute paths ignore it. */
  static final int NONE = -100;

  private static final boolean ARM = System.getProperty("os.arch").equals("aarch64");

  // Values of fcntl.h, which differ by architecture.
  private static final int CLOSE_ON_EXEC = 0x80000;
  private static final int NOT_BLOCKING = 0x800;
  private static final int PATH_ONLY = 0x200000;
  private static final int DIRECTORY = ARM ? 0x4000 : 0x10000;
  private static final int NO_LINK = ARM ? 0x8000 : 0x20000;

  private static final int NO_ENTRY = 2;
  private static final int NO_ACCESS = 13;
  private static final int NO_DIRECTORY = 20;
  private static final int LINK = 40;

  private static final Linker LINKER = Linker.nativeLinker();
  private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO =
      STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
  private static final MethodHandle OPEN =
      LINKER.downcallHandle(
          LINKER.defaultLookup().find("openat").orElseThrow(),
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
          Linker.Option.captureCallState("errno"));
  private static final MethodHandle CLOSE =
      LINKER.downcallHandle(
          LINKER.defaultLookup().find("close").orElseThrow(),
          FunctionDescriptor.of(JAVA_INT, JAVA_INT));

  private Descriptors() {}

  /** Opens a directory by its path, which may contain links. */
  static int openFolder(Path path) throws IOException {
    return open(NONE, path.toString(), DIRECTORY | NOT_BLOCKING);
  }

  /** Opens a directory within another; fails for links. */
  static int openDirectory(int parent, String name) throws IOException {
    requireName(name);
    return open(parent, name, DIRECTORY | NO_LINK | NOT_BLOCKING);
  }

  /** Refers to an entry of any type without opening it; a link is not followed. */
  static int refer(int parent, String name) throws IOException {
    requireName(name);
    return open(parent, name, PATH_ONLY | NO_LINK);
  }

  /** Fails for a path, which could lead out of the directory. */
  private static void requireName(String name) throws IOException {
    if (name.indexOf('/') >= 0 || name.equals("..")) {
      throw new NoSuchFileException(name);
    }
  }

  private static int open(int parent, String name, int flags) throws IOException {
    try (var arena = Arena.ofConfined()) {
      var state = arena.allocate(STATE);
      int opened =
          (int) OPEN.invokeExact(state, parent, arena.allocateFrom(name), flags | CLOSE_ON_EXEC);
      if (opened >= 0) {
        return opened;
      }
      int error = state.get(ValueLayout.JAVA_INT, ERRNO);
      throw switch (error) {
        case NO_ENTRY -> new NoSuchFileException(name);
        case NO_ACCESS -> new AccessDeniedException(name);
        case NO_DIRECTORY, LINK -> new NotDirectoryException(name);
        default -> new FileSystemException(name, null, "error " + error);
      };
    } catch (IOException | RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  static void close(int descriptor) {
    try {
      int result = (int) CLOSE.invokeExact(descriptor);
      if (result != 0) {
        throw new IllegalStateException("descriptor " + descriptor + " was not open");
      }
    } catch (RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The path by which this process reaches what a descriptor refers to, wherever it is now. */
  static Path path(int descriptor) {
    return Path.of("/proc/self/fd/" + descriptor);
  }
}
