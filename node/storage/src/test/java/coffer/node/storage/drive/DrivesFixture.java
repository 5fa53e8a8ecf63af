package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.LiveFolder;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.ShardSums;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A node's drives in a temporary folder, watched at a fast pace. */
abstract class DrivesFixture {
  static final Code CODE = new Code(2, 1);
  static final String STORE = "5".repeat(32);
  static final String NODE = "a".repeat(32);

  /** So long that a busy machine does not pass for a hung drive. */
  private static final Duration NEVER = Duration.ofSeconds(60);

  private static final Duration LOOK = Duration.ofMillis(20);
  private static final Duration AHEAD = Duration.ofMillis(5);
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir Path root;
  final FaultyHardware hardware = new FaultyHardware();
  DriveTimeouts timeouts =
      new DriveTimeouts(LOOK, LOOK, Duration.ofSeconds(4), NEVER, NEVER, NEVER);
  Throttle throttle = Throttle.NONE;
  DriveGuard guard = DriveGuard.NONE;
  List<Invariant> expectedViolations = List.of();
  boolean standalone = true;
  String node = NODE;
  private @Nullable Drives opened;
  private @Nullable DriveSet set;

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "drives-test");

  /** Ticks fast, for tests in which pauses and hangs must end. */
  void impatient(Duration hung) {
    timeouts =
        new DriveTimeouts(LOOK, LOOK, Duration.ofMillis(600), Duration.ofSeconds(2), hung, NEVER);
  }

  @AfterEach
  void close() {
    hardware.release();
    if (opened != null) {
      opened.close();
    }
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    if (opened != null) {
      assertEquals(expectedViolations, opened.violations().invariants());
    }
  }

  Path path(String name) {
    return root.resolve(name);
  }

  DriveSetup setup(String home, String... further) {
    try {
      Files.createDirectories(path(home));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    var paths = Stream.of(further).map(this::path).toList();
    return new DriveSetup(
        path("data"),
        path(home),
        paths,
        STORE,
        node,
        standalone,
        Clock.systemUTC(),
        DiskAccess.DIRECT,
        system,
        bytes -> throttle.take(bytes),
        () -> {},
        guard,
        new Workers());
  }

  /** Starts, or starts again, with the data folder {@code data} and these drives. */
  Drives open(String... further) {
    return open(setup("data", further), false);
  }

  Drives open(DriveSetup setup, boolean deferred) {
    if (opened != null) {
      // The times in the IDs of the blobs so far must be before the new start.
      long newest = System.currentTimeMillis() + AHEAD.toMillis();
      opened.close();
      await(() -> System.currentTimeMillis() >= newest);
    }
    set = new DriveSet(setup, timeouts, hardware);
    opened = Drives.open(set, deferred, () -> {});
    return opened;
  }

  /** As {@link #open}, and waits until no piece is to be moved. */
  Drives openSettled(String... further) {
    var drives = open(further);
    awaitFilled();
    return drives;
  }

  void awaitFilled() {
    await(() -> set().all().stream().noneMatch(Drive::isFilling));
  }

  Drives drives() {
    return Objects.requireNonNull(opened);
  }

  DriveSet set() {
    return Objects.requireNonNull(set);
  }

  DriveStatus status(String name) {
    return drives().status().stream()
        .filter(drive -> drive.path().equals(path(name)))
        .findAny()
        .orElseThrow();
  }

  void awaitState(String name, State state) {
    await(() -> status(name).state() == state);
  }

  void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, () -> "in vain, with " + drives().status());
      LockSupport.parkNanos(2_000_000);
    }
  }

  static String newBlob(BlobId.Lane lane) {
    // A moment ahead, as if it were made well after the start.
    var clock = Clock.offset(Clock.systemUTC(), AHEAD);
    return BlobId.create(lane, clock, RANDOM).hex();
  }

  static String copy(String blob, int number) {
    return new PieceId.Copy(blob, number).text();
  }

  static String shard(String blob, int number) {
    return new PieceId.Shard(blob, CODE, number).text();
  }

  static byte[] content(String piece) {
    return PieceId.blobOf(piece).getBytes(StandardCharsets.UTF_8);
  }

  static OptionalLong length() {
    return OptionalLong.of(PieceId.BLOB_DIGITS);
  }

  static CompletableFuture<Void> send(BlobWriter writer) {
    var bytes = content(writer.blobId());
    var sum = new ShardSums.Sum();
    sum.add(bytes, bytes.length);
    var sums = new ShardSums(2L * bytes.length, new int[] {sum.value(), sum.value(), sum.value()});
    return writer
        .append(bytes, bytes.length)
        .thenCompose(
            _ ->
                PieceId.parse(writer.blobId()) instanceof PieceId.Shard
                    ? writer.finish(sums)
                    : writer.finish())
        .toCompletableFuture();
  }

  String write(String piece) {
    send(drives().begin(piece, length())).join();
    return piece;
  }

  /** Writes first copies of blobs, packed and with files in turn. */
  List<String> writeBlobs(int count) {
    var ids =
        IntStream.range(0, count)
            .mapToObj(at -> newBlob(at % 2 == 0 ? BlobId.Lane.PACKED : BlobId.Lane.FILE))
            .toList();
    ids.stream()
        .map(id -> send(drives().begin(id, length())))
        .toList()
        .forEach(CompletableFuture::join);
    return ids;
  }

  /** Writes behind the back of the choice of drives. */
  void plant(String piece, String drive) {
    var open = Objects.requireNonNull(drive(drive).open());
    send(open.disk.begin(piece, length())).join();
  }

  Drive drive(String name) {
    return set().all().stream()
        .filter(drive -> drive.folder.path().equals(path(name)))
        .findAny()
        .orElseThrow();
  }

  /** The drives in service with an entry for the piece. */
  List<String> holders(String piece) {
    return set().inService().stream()
        .filter(open -> open.disk.catalogue().find(piece).isPresent())
        .map(open -> String.valueOf(open.drive.folder.path().getFileName()))
        .toList();
  }

  void assertReadable(List<String> pieces) {
    for (var piece : pieces) {
      assertArrayEquals(content(piece), DriveSet.await(drives().readVerified(piece, 0)));
    }
  }

  static Kind failure(CompletionStage<?> stage) {
    return assertThrows(ChunkStoreException.class, () -> DriveSet.await(stage)).kind();
  }

  static void assertRefused(String words, Runnable action) {
    var said = Reason.of(assertThrows(DriveException.class, action::run));
    assertTrue(said.contains(words), said);
  }

  /** Changes a byte of a piece's file: the first is in its chunk, the last in its footer. */
  void damage(String piece, String drive, boolean footer) throws IOException {
    try (var files = LiveFolder.walk(path(drive))) {
      var file = files.filter(each -> each.endsWith(piece + ".blob")).findAny().orElseThrow();
      var bytes = Files.readAllBytes(file);
      bytes[footer ? bytes.length - 1 : 0] ^= 1;
      Files.write(file, bytes);
    }
  }

  /** Leaves an empty mount point, and the drive's content at {@code NAME-away}. */
  void unmount(String name) throws IOException {
    Files.move(path(name), path(name + "-away"));
    Files.createDirectory(path(name));
  }

  void mount(String name) throws IOException {
    Files.delete(path(name));
    Files.move(path(name + "-away"), path(name));
  }
}
