package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.WrappingKey.Kind;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A root key that a key outside Coffer protects: first start, later starts, and their failures. */
final class OutsideSealTest {
  @TempDir private Path data = Path.of("");

  private final FakeWrappingKey key = new FakeWrappingKey(Kind.TRANSIT, 7);

  private final AtomicLong now = new AtomicLong();
  private final OutsideSeal running = new OutsideSeal(key, Duration.ZERO, now::get);

  private byte[] startRunning() {
    var derived = derivedBy(new Outside(running), data);
    running.watch(data, Optional.of(Runnable::run));
    return derived;
  }

  private boolean replacesFile(Runnable action) throws IOException {
    var before = Files.readAllBytes(file());
    action.run();
    return !Arrays.equals(before, Files.readAllBytes(file()));
  }

  private static byte[] derivedBy(WrappingKey key, Path data) {
    return derivedBy(new Outside(new OutsideSeal(key, Duration.ofSeconds(2), () -> 0)), data);
  }

  private static byte[] derivedBy(RootKeySource source, Path data) {
    try (var rootKey = RootKeys.open(source, data)) {
      return rootKey.derive("test", 32);
    }
  }

  private void refused(String reason, WrappingKey by) {
    var refusal = assertThrows(RootKeyException.class, () -> derivedBy(by, data));
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
  }

  private Path file() {
    return data.resolve(RootKeys.WRAPPED_FILE);
  }

  @Test
  void sameKeyAtEachStartAndNoPlaintextOnDisk() throws IOException {
    var first = derivedBy(key, data);
    assertArrayEquals(first, derivedBy(new FakeWrappingKey(Kind.TRANSIT, 7), data));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    assertFalse(Files.exists(data.resolve(RootKeys.GENERATED_FILE)));
  }

  @Test
  void everyDamagedByteIsFound() throws IOException {
    derivedBy(key, data);
    var written = Files.readAllBytes(file());
    for (int at = 0; at < written.length; at++) {
      var changed = written.clone();
      changed[at] ^= 1;
      PrivateFile.write(file(), changed);
      refused("is damaged", key);
    }
    for (int length = 0; length < written.length; length += 7) {
      PrivateFile.write(file(), Arrays.copyOf(written, length));
      refused("is damaged", key);
    }
  }

  @Test
  void anotherKeyIsNamedTogetherWithTheRightOne() {
    derivedBy(key, data);
    refused("transit key 8 is not the key", new FakeWrappingKey(Kind.TRANSIT, 8));
    refused("that was transit key 7", new FakeWrappingKey(Kind.TRANSIT, 8));
    refused("that was transit key 7", new FakeWrappingKey(Kind.KMS, 7));
  }

  @Test
  void startWaitsForServiceThatStartsToo() {
    key.lostCalls = 2;
    assertEquals(32, derivedBy(key, data).length);
  }

  @Test
  void startWithoutServiceIsRefusedWithCause() {
    derivedBy(key, data);
    key.lostCalls = 1000;
    refused("transit key 7 does not answer (tried for 2 s)", key);
  }

  @Test
  void nothingIsWrittenForKeyThatMayNotUnwrap() {
    key.forbidden = true;
    refused("is forbidden", key);
    assertFalse(Files.exists(file()));
  }

  @Test
  void lossWhileRunningIsNoticedAndSurvived() {
    var seal = new OutsideSeal(key, Duration.ZERO, () -> 0);
    seal.check();
    var source = new Outside(seal);
    var first = derivedBy(source, data);
    key.lostCalls = 1;
    seal.check();
    assertTrue(source.isLost());
    key.lostCalls = 1;
    assertArrayEquals(first, derivedBy(source, data), "a restart within the process");
    key.lostCalls = 0;
    seal.check();
    assertFalse(source.isLost());
  }

  @Test
  void rotationIsFollowedOnceAndInTheCopyToo() throws IOException {
    var first = startRunning();
    VitalFile.protect(file());
    assertFalse(replacesFile(running::renew));
    key.version = 1;
    assertTrue(replacesFile(running::check));
    assertFalse(replacesFile(running::check));
    key.oldestVersion = 1;
    Files.delete(file());
    VitalFile.mend(file());
    assertArrayEquals(first, derivedBy(key, data));
  }

  @Test
  void versionThatIsRetiredBetweenTwoChecksIsReplacedFromMemory() {
    var first = startRunning();
    key.version = 1;
    key.oldestVersion = 1;
    refused("too old", key);
    running.check();
    assertTrue(running.isReachable());
    assertArrayEquals(first, derivedBy(key, data));
  }

  @Test
  void keyThatHidesItsRotationsSealsAnewEachHourAndOnRequest() throws IOException {
    key.tellsAge = false;
    startRunning();
    assertTrue(replacesFile(running::check));
    now.set(Duration.ofMinutes(59).toNanos());
    assertFalse(replacesFile(running::check));
    now.set(Duration.ofMinutes(60).toNanos());
    assertTrue(replacesFile(running::check));
    assertTrue(replacesFile(running::renew));
  }

  @Test
  void fileIsNotReplacedByOneThatDoesNotUnseal() throws IOException {
    startRunning();
    key.version = 1;
    key.forbidden = true;
    assertFalse(replacesFile(running::check));
    assertFalse(running.isReachable());
  }

  @Test
  void renewalThatCannotBeWrittenLeavesARestartWithinTheProcess() {
    var first = startRunning();
    running.watch(
        data,
        Optional.of(
            write -> {
              throw new IllegalStateException("full");
            }));
    key.version = 1;
    key.oldestVersion = 1;
    for (int check = 0; check < 10; check++) {
      running.check();
      assertFalse(running.isReachable());
    }
    assertArrayEquals(first, derivedBy(new Outside(running), data));
  }

  @Test
  void checkReadsTheStoredFileAndLeavesAForeignOne(@TempDir Path other) throws IOException {
    startRunning();
    var own = Files.readAllBytes(file());
    derivedBy(new Outside(running), other.resolve("same"));
    derivedBy(new FakeWrappingKey(Kind.TRANSIT, 8), other.resolve("another"));
    for (var content :
        List.of(
            Arrays.copyOf(own, 40),
            Files.readAllBytes(other.resolve("same").resolve(RootKeys.WRAPPED_FILE)),
            Files.readAllBytes(other.resolve("another").resolve(RootKeys.WRAPPED_FILE)))) {
      Files.write(file(), content);
      assertFalse(replacesFile(running::check));
      assertFalse(running.isReachable());
      Files.write(file(), own);
      running.check();
      assertTrue(running.isReachable());
    }
    Files.delete(file());
    running.check();
    assertFalse(running.isReachable());
  }

  @Test
  void linkedFileIsReplacedWhereItIs(@TempDir Path other) throws IOException {
    startRunning();
    Files.createSymbolicLink(file(), Files.move(file(), other.resolve("kept")));
    key.version = 1;
    assertTrue(replacesFile(running::check));
    assertTrue(Files.isSymbolicLink(file()));
  }
}
