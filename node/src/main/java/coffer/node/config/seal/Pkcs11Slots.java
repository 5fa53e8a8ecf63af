package coffer.node.config.seal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Path;
import java.security.ProviderException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The list of a PKCS#11 module's slots, which Java's provider does not show. */
@NullMarked
@SuppressWarnings("restricted")
final class Pkcs11Slots {
  // Places in CK_FUNCTION_LIST and CK_C_INITIALIZE_ARGS, counted in fields of 64 bits.
  private static final int INITIALIZE = 1;
  private static final int GET_SLOT_LIST = 5;
  private static final int FLAGS = 4;
  private static final int ARGUMENT_FIELDS = 6;

  private static final long OS_LOCKING_OK = 2;
  private static final long ALREADY_INITIALIZED = 0x191;
  private static final int SLOTS_MAX = 65_536;

  private Pkcs11Slots() {}

  /**
   * Returns the ids of all slots, with or without a token, in the module's order. The module stays
   * loaded and initialized, for the provider. Blocks.
   *
   * @throws ProviderException if the module fails
   */
  static List<Long> of(Path module) {
    try (var arena = Arena.ofConfined()) {
      var entry =
          SymbolLookup.libraryLookup(module, Arena.global()).findOrThrow("C_GetFunctionList");
      var pointer = arena.allocate(ADDRESS);
      require("C_GetFunctionList", call(entry, pointer));
      var functions = pointer.get(ADDRESS, 0).reinterpret((GET_SLOT_LIST + 1) * ADDRESS.byteSize());

      var arguments = arena.allocate(JAVA_LONG, ARGUMENT_FIELDS);
      arguments.setAtIndex(JAVA_LONG, FLAGS, OS_LOCKING_OK);
      long initialized = call(functions.getAtIndex(ADDRESS, INITIALIZE), arguments);
      require("C_Initialize", initialized == ALREADY_INITIALIZED ? 0 : initialized);

      var list =
          Linker.nativeLinker()
              .downcallHandle(
                  functions.getAtIndex(ADDRESS, GET_SLOT_LIST),
                  FunctionDescriptor.of(JAVA_LONG, JAVA_BYTE, ADDRESS, ADDRESS));
      // Only a call without a buffer makes a module look for new slots.
      var count = arena.allocate(JAVA_LONG);
      require("C_GetSlotList", (long) list.invokeExact((byte) 0, MemorySegment.NULL, count));
      var ids = arena.allocate(JAVA_LONG, SLOTS_MAX);
      count.set(JAVA_LONG, 0, SLOTS_MAX);
      require("C_GetSlotList", (long) list.invokeExact((byte) 0, ids, count));
      return Arrays.stream(ids.toArray(JAVA_LONG)).limit(count.get(JAVA_LONG, 0)).boxed().toList();
    } catch (ProviderException | Error failed) {
      throw failed;
    } catch (Throwable failed) {
      throw new ProviderException("cannot list the slots", failed);
    }
  }

  private static long call(MemorySegment function, MemorySegment argument) throws Throwable {
    return (long)
        Linker.nativeLinker()
            .downcallHandle(function, FunctionDescriptor.of(JAVA_LONG, ADDRESS))
            .invokeExact(argument);
  }

  private static void require(String function, long result) {
    if (result != 0) {
      throw new ProviderException(function + " fails with 0x" + Long.toHexString(result));
    }
  }
}
