package coffer.node.storage.erasure;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * The kernel of Intel's ISA-L. Its functions take arrays of pointers, which cannot point into the
 * heap, so cells pass through native blocks that are small enough to stay in a core's cache.
 */
final class IsalKernel implements Kernel {
  static final String LIBRARY = "libisal.so.2";

  private static final int BLOCK_BYTES = 16 << 10;
  private static final int ALIGNMENT = 64;
  private static final int TABLE_BYTES_PER_FACTOR = 32;

  private final MethodHandle initTables;
  private final MethodHandle encodeData;

  @SuppressWarnings("restricted") // native access is granted on the command line
  private IsalKernel(MemorySegment initTables, MemorySegment encodeData) {
    var linker = Linker.nativeLinker();
    this.initTables =
        linker.downcallHandle(
            initTables, FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    this.encodeData =
        linker.downcallHandle(
            encodeData,
            FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, ADDRESS));
  }

  /** Empty unless the system's loader finds such a library, with ISA-L's functions. */
  @SuppressWarnings("restricted") // native access is granted on the command line
  static Optional<Kernel> load(String library) {
    SymbolLookup symbols;
    try {
      symbols = SymbolLookup.libraryLookup(library, Arena.global());
    } catch (IllegalArgumentException | IllegalCallerException unavailable) {
      return Optional.empty();
    }
    return symbols
        .find("ec_init_tables")
        .flatMap(init -> symbols.find("ec_encode_data").map(data -> new IsalKernel(init, data)));
  }

  @Override
  public void multiply(int[][] factors, byte[][] in, byte[][] out, int length) {
    multiply(factors, in, out, length, BlockListener.NONE);
  }

  @Override
  public void multiply(
      int[][] factors, byte[][] in, byte[][] out, int length, BlockListener listener) {
    try (var arena = Arena.ofConfined()) {
      var tables = tables(factors, in.length, arena);
      var sources = Blocks.allocate(in.length, arena);
      var targets = Blocks.allocate(out.length, arena);
      for (int from = 0; from < length; from += BLOCK_BYTES) {
        int bytes = Math.min(BLOCK_BYTES, length - from);
        sources.fill(in, from, bytes);
        encodeData.invokeExact(
            bytes, in.length, out.length, tables, sources.pointers, targets.pointers);
        targets.drain(out, from, bytes);
        listener.computed(out, from, bytes);
      }
    } catch (RuntimeException | Error failed) {
      throw failed;
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private MemorySegment tables(int[][] factors, int sources, Arena arena) throws Throwable {
    var matrix = arena.allocate((long) factors.length * sources);
    for (int at = 0; at < matrix.byteSize(); at++) {
      matrix.set(JAVA_BYTE, at, (byte) factors[at / sources][at % sources]);
    }
    var tables = arena.allocate(matrix.byteSize() * TABLE_BYTES_PER_FACTOR, ALIGNMENT);
    initTables.invokeExact(sources, factors.length, matrix, tables);
    return tables;
  }

  /** A block for each of some cells, and the address of each block. */
  private record Blocks(MemorySegment memory, MemorySegment pointers) {
    static Blocks allocate(int count, Arena arena) {
      var memory = arena.allocate((long) count * BLOCK_BYTES, ALIGNMENT);
      var pointers = arena.allocate(ADDRESS, count);
      for (int at = 0; at < count; at++) {
        pointers.setAtIndex(ADDRESS, at, memory.asSlice((long) at * BLOCK_BYTES));
      }
      return new Blocks(memory, pointers);
    }

    void fill(byte[][] cells, int from, int bytes) {
      for (int at = 0; at < cells.length; at++) {
        MemorySegment.copy(cells[at], from, memory, JAVA_BYTE, (long) at * BLOCK_BYTES, bytes);
      }
    }

    void drain(byte[][] cells, int from, int bytes) {
      for (int at = 0; at < cells.length; at++) {
        MemorySegment.copy(memory, JAVA_BYTE, (long) at * BLOCK_BYTES, cells[at], from, bytes);
      }
    }
  }
}
