package coffer.http.s3.operation.object;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.policy.Principal;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Requester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectReadTest {
  @ParameterizedTest
  @CsvSource({
    "COMPOSITE, 0-9, first",
    "COMPOSITE, 10-13, second",
    "COMPOSITE, -4, second",
    "COMPOSITE, 0-13, whole",
    "COMPOSITE, 0-3, none",
    "COMPOSITE, 1-10, none",
    "FULL_OBJECT, 10-13, none",
  })
  void rangeThatIsOnePartHasItsChecksum(Checksum.Type type, String range, String expected) {
    var parts =
        List.of(
            new PartInfo(1, 10, checksum(Checksum.Type.FULL_OBJECT, "first")),
            new PartInfo(2, 4, checksum(Checksum.Type.FULL_OBJECT, "second")));
    var info =
        new ObjectInfo(
            "k",
            14,
            "e",
            Fixtures.MODIFIED,
            Map.of(),
            ObjectEncryption.SSE_S3,
            checksum(type, "whole"),
            parts);

    var selected =
        SelectedBytes.of(
                Fixtures.headers("range", "bytes=" + range),
                Fixtures.query(),
                () -> info,
                Optional.of(Requester.of(Principal.root(Fixtures.ACCOUNT))))
            .toCompletableFuture()
            .join();

    assertEquals(expected, selected.checksum().map(Checksum::value).orElse("none"));
  }

  private static Optional<Checksum> checksum(Checksum.Type type, String value) {
    return Optional.of(new Checksum(ChecksumAlgorithm.CRC32, type, value));
  }
}
