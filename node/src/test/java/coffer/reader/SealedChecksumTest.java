package coffer.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.DataKey;
import coffer.node.index.record.SealedChecksums;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node seals is opened by the description of the format alone. */
final class SealedChecksumTest {
  @ParameterizedTest
  @EnumSource
  void onlyAllDataKeysOfAStreamOpenItsChecksum(ChecksumAlgorithm algorithm)
      throws GeneralSecurityException {
    var random = new SecureRandom();
    var inner = DataKey.generate(random);
    var outer = DataKey.generate(random);
    var value = RunningChecksum.of(algorithm).finishBase64();
    var checksum = new Checksum(algorithm, Checksum.Type.FULL_OBJECT, value);
    var once = SealedChecksums.seal(ChecksumKey.of(inner), checksum).value();
    var twice = SealedChecksums.seal(ChecksumKey.of(inner, outer), checksum).value();
    var both = Primitives.concat(inner.bytes(), outer.bytes());
    assertEquals(value, SealedChecksum.open(inner.bytes(), algorithm.name(), once));
    assertEquals(value, SealedChecksum.open(both, algorithm.name(), twice));
    assertNotEquals(value, SealedChecksum.open(inner.bytes(), algorithm.name(), twice));
  }
}
