package coffer.kms.envelope;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.SecureRandom;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class SaltedGcmTest {
  private static final SaltedGcm GCM = new SaltedGcm("test");
  private static final byte[] SECRET = new byte[32];
  private static final byte[] HEADER = {7, 8};
  private static final byte[] CONTEXT = {9};
  private static final byte[] TEXT = "sixteen bytes...".getBytes(US_ASCII);

  private static byte[] sealed() {
    return GCM.seal(SECRET, HEADER, CONTEXT, TEXT, new SecureRandom());
  }

  /** The nonce is always the same, so equal keys would give equal ciphertexts. */
  @Test
  void eachRecordHasAKeyOfItsOwn() {
    int from = HEADER.length + SaltedGcm.SALT_BYTES;
    int to = from + TEXT.length;
    assertFalse(Arrays.equals(sealed(), from, to, sealed(), from, to));
  }

  @Test
  void opensOnlyWhatItHasSealed() {
    var sealed = sealed();
    assertArrayEquals(TEXT, GCM.open(SECRET, sealed, HEADER.length, CONTEXT).orElseThrow());

    assertTrue(GCM.open(SECRET, sealed, HEADER.length, new byte[0]).isEmpty());
    assertTrue(new SaltedGcm("other").open(SECRET, sealed, HEADER.length, CONTEXT).isEmpty());
    for (int at = 0; at < sealed.length; at++) {
      var changed = sealed.clone();
      changed[at] ^= 1;
      assertTrue(GCM.open(SECRET, changed, HEADER.length, CONTEXT).isEmpty());
      assertTrue(GCM.open(SECRET, Arrays.copyOf(sealed, at), HEADER.length, CONTEXT).isEmpty());
    }
  }
}
