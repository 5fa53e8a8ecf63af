package coffer.node.storage.file;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** The functions of the system's C library. */
final class CLibrary {
  private CLibrary() {}

  /** Links a function; throws a RuntimeException if this system lacks it. */
  @SuppressWarnings("restricted")
  static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
    if (!Boolean.parseBoolean(System.getProperty("coffer.system-calls", "true"))) {
      throw new UnsupportedOperationException("coffer.system-calls is false");
    }
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), type, options);
  }
}
