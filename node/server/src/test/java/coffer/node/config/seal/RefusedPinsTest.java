package coffer.node.config.seal;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record of refused PINs. Each use is by another object, as by another process. */
@NullMarked
final class RefusedPinsTest {
  @TempDir private Path folder = Path.of("");

  private RefusedPins pins() {
    return new RefusedPins(() -> folder);
  }

  private boolean isHeld(String token, String pin) {
    try {
      pins().requireUntried(token, pin, "no");
      return false;
    } catch (RefusedPinException held) {
      return true;
    }
  }

  @Test
  void refusalsHoldForTheirTokenUntilTheyAreDeleted() throws IOException {
    var _ = pins().add("token", "1111", "no");
    var _ = pins().add("token", "2222", "no");
    assertTrue(isHeld("token", "1111") && isHeld("token", "2222"));
    assertDoesNotThrow(() -> pins().requireUntried("token", "3333", "no"));
    assertDoesNotThrow(() -> pins().requireUntried("other", "1111", "no"));
    for (var marker : Folders.list(folder)) {
      Files.delete(marker);
    }
    assertDoesNotThrow(() -> pins().requireUntried("token", "1111", "no"));
  }

  @Test
  void recordFitsThousandsOfPins() throws IOException {
    var _ = pins().add("token", "123456", "no");
    try (var markers = Files.list(folder)) {
      var marker = markers.toList().getFirst();
      assertEquals(0, Files.size(marker));
      assertTrue(marker.getFileName().toString().matches("[0-9a-f]{16}-[0-9a-f]{2}"));
    }
    long fitting =
        IntStream.range(100_000, 110_000).filter(pin -> isHeld("token", "" + pin)).count();
    assertTrue(fitting > 20 && fitting < 60, fitting + " of a hundredth of all PINs of six digits");
  }

  @Test
  void noPinIsTriedWithoutAPlaceForItsRefusal() {
    var nowhere =
        new RefusedPins(
            () -> {
              throw new IllegalStateException("read-only");
            });
    assertThrows(RootKeyException.class, () -> nowhere.requireUntried("token", "1111", "no"));
  }

  @Test
  void refusalThatCannotBeWrittenHoldsInMemory() throws IOException {
    var file = Files.createFile(folder.resolve("file"));
    var pins = new RefusedPins(() -> file);
    var _ = pins.add("token", "1111", "no");
    assertThrows(RefusedPinException.class, () -> pins.requireUntried("token", "1111", "no"));
  }
}
