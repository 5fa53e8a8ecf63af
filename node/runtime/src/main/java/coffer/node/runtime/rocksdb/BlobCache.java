package coffer.node.runtime.rocksdb;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import org.rocksdb.Cache;
import org.rocksdb.Options;

/**
 * The option {@code blob_cache}, which RocksDB's Java API lacks. Its C API has it, in the same
 * library, and takes pointers to the same C++ objects that the Java objects hold.
 */
public final class BlobCache {
  private BlobCache() {}

  /** Has the values of blob files cached beside the blocks of tables, within one capacity. */
  @SuppressWarnings("restricted")
  public static void share(Options options, Cache blocks) {
    var setter =
        Linker.nativeLinker()
            .downcallHandle(
                SymbolLookup.loaderLookup().findOrThrow("rocksdb_options_set_blob_cache"),
                FunctionDescriptor.ofVoid(ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    try {
      setter.invokeExact(
          MemorySegment.ofAddress(options.getNativeHandle()),
          MemorySegment.ofAddress(blocks.getNativeHandle()));
    } catch (Throwable failed) {
      throw new IllegalStateException("cannot set the cache of blob files", failed);
    }
  }
}
