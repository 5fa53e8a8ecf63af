package coffer.bench.store;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Digest;
import coffer.node.storage.disk.LocalBlobs;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A count of what a list and a catalogue return. It is taken above all caches, so it does not
 * depend on how much of a store fits into memory.
 */
final class Reads {
  private static final int DIGEST_BYTES = 24;
  private static final int ENTRY_BYTES = 32;

  private final AtomicLong digests = new AtomicLong();
  private final AtomicLong entries = new AtomicLong();

  BlobList of(BlobList list) {
    return counting(BlobList.class, list);
  }

  LocalBlobs of(LocalBlobs disk) {
    return counting(LocalBlobs.class, disk);
  }

  long entries() {
    return entries.get();
  }

  long bytes() {
    return digests.get() * DIGEST_BYTES + entries.get() * ENTRY_BYTES;
  }

  private <T> T counting(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                return counted(method.invoke(real, arguments));
              } catch (InvocationTargetException failed) {
                throw failed.getTargetException();
              }
            }));
  }

  private @Nullable Object counted(@Nullable Object result) {
    if (result instanceof Catalogue catalogue) {
      return counting(Catalogue.class, catalogue);
    }
    if (result instanceof List<?> page && !page.isEmpty()) {
      (page.getFirst() instanceof Digest ? digests : entries).addAndGet(page.size());
    } else if (result instanceof Optional<?>) {
      entries.incrementAndGet();
    }
    return result;
  }
}
