package coffer.node.storage.drive;

import coffer.node.peer.partition.Catalogue;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.LocalBlobs;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Real stores on drives that hang, fail or fill up on demand. */
final class FaultyHardware extends Hardware {
  static final long SIZE = 1L << 40;

  final Map<Path, Space> spaces = new ConcurrentHashMap<>();

  /** Their calls fail, though their probes succeed. */
  final Set<Path> failing = ConcurrentHashMap.newKeySet();

  /** What their probes fail with. */
  final Map<Path, String> probeErrors = new ConcurrentHashMap<>();

  /** The names of the calls that have reached any drive. */
  final Queue<String> calls = new ConcurrentLinkedQueue<>();

  /** Runs before a call, with its name, on the caller's thread. */
  volatile BiConsumer<Path, String> before = (_, _) -> {};

  private final Map<Path, CompletableFuture<Void>> gates = new ConcurrentHashMap<>();

  void hang(Path drive) {
    gates.put(drive, new CompletableFuture<>());
  }

  void release() {
    gates.values().forEach(gate -> gate.complete(null));
  }

  private CompletableFuture<Void> gate(Path drive) {
    return gates.getOrDefault(drive, CompletableFuture.completedFuture(null));
  }

  @Override
  LocalBlobs blobs(Path drive, Disk disk) {
    return faulty(LocalBlobs.class, disk, drive);
  }

  private <T> T faulty(Class<T> type, T real, Path drive) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> call(drive, method, () -> invoke(real, method, arguments))));
  }

  private @Nullable Object call(Path drive, Method method, Supplier<@Nullable Object> real) {
    var name = method.getName();
    if (method.getReturnType() == CompletionStage.class) {
      calls.add(name);
      before.accept(drive, name);
      return failing.contains(drive)
          ? CompletableFuture.failedStage(new ChunkStoreException(Kind.FAILED, "I/O error"))
          : gate(drive).thenCompose(_ -> (CompletionStage<?>) Objects.requireNonNull(real.get()));
    }
    if (Set.of("digests", "page", "inDiskOrder", "find", "audit").contains(name)) {
      gate(drive).join();
    }
    var result = real.get();
    return switch (result) {
      case BlobWriter writer -> faulty(BlobWriter.class, writer, drive);
      case Catalogue catalogue -> faulty(Catalogue.class, catalogue, drive);
      case null, default -> result;
    };
  }

  private static @Nullable Object invoke(Object real, Method method, Object[] arguments) {
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException thrown) {
      throw (RuntimeException) Objects.requireNonNull(thrown.getCause());
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  Space space(Path drive, FileStore fileSystem) {
    return spaces.getOrDefault(drive, new Space(SIZE, SIZE / 2));
  }

  @Override
  void probe(Path drive, Path store) throws IOException {
    gate(drive).join();
    var error = probeErrors.get(drive);
    if (error != null) {
      throw new IOException(error);
    }
  }
}
