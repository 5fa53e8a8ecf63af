package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.client.RemoteFailure;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a version that keeps failing is given up. */
final class FailureCountTest {
  @ParameterizedTest
  @CsvSource({
    "500, InternalError, true, 0, true",
    "413, '', true, 0, true",
    "400, IncompleteBody, true, 0, true",
    "500, InternalError, false, 0, false",
    "500, InternalError, true, 1, false",
    "403, SignatureDoesNotMatch, false, 0, false",
    "403, QuotaExceeded, true, 0, false",
    "503, SlowDown, true, 0, false",
    "507, XMinioStorageFull, true, 0, false"
  })
  void onlyWhileOtherWritesSucceedAndItGetsNoFurther(
      int status, String code, boolean isUp, long progress, boolean isGivenUp) {
    var failure =
        RemoteFailure.refused(
            status, ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8));
    var count = new FailureCount();
    assertEquals(
        isGivenUp,
        LongStream.range(0, 100)
            .anyMatch(attempt -> count.blamesVersion(failure, attempt * progress, () -> isUp)));
  }
}
