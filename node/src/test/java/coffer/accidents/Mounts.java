package coffer.accidents;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Mounts in this process's own namespace, without the cost of a process for each. */
final class Mounts {

  private static final long BIND = 4096;
  private static final int DETACH = 2;
  private static final MethodHandle MOUNT =
      function(
          "mount", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS));
  private static final MethodHandle UNMOUNT =
      function("umount2", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));

  private Mounts() {}

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, FunctionDescriptor type) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type);
  }

  static void tmpfs(Path at, String options) throws IOException {
    call(MOUNT, "tmpfs", Files.createDirectories(at), "tmpfs", 0L, options);
  }

  static void bind(Path folder, Path at) throws IOException {
    call(MOUNT, folder, Files.createDirectories(at), "", BIND, "");
  }

  /** At once, whatever is open there. */
  static void detach(Path at) throws IOException {
    call(UNMOUNT, at, DETACH);
  }

  private static void call(MethodHandle function, Object... arguments) throws IOException {
    int error;
    try (var arena = Arena.ofConfined()) {
      error =
          (int)
              function.invokeWithArguments(
                  Stream.of(arguments)
                      .map(one -> one instanceof Number ? one : arena.allocateFrom(one.toString()))
                      .toArray());
    } catch (Throwable failed) {
      throw new IOException(failed);
    }
    if (error != 0) {
      throw new IOException("cannot mount or unmount " + List.of(arguments));
    }
  }
}
