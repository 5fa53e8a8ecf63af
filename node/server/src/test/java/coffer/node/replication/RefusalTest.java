package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.client.RemoteFailure;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which answers make a version fail, and which leave it pending. */
final class RefusalTest {
  @ParameterizedTest
  @CsvSource({
    "403, AccessDenied, true",
    "400, InvalidRequest, true",
    "409, ConditionalRequestConflict, true",
    "403, InvalidAccessKeyId, false",
    "403, QuotaExceeded, false",
    "404, NoSuchBucket, false",
    "301, PermanentRedirect, false",
    "503, SlowDown, false",
    "403, '', false"
  })
  void onlyAnErrorAboutTheVersionIsFinal(int status, String code, boolean isFinal) {
    var body = "<Error><Code>" + code + "</Code></Error>";
    assertEquals(
        isFinal, Refusal.is(RemoteFailure.refused(status, body.getBytes(StandardCharsets.UTF_8))));
  }

  @ParameterizedTest
  @CsvSource({
    "AccessDenied, false, DstPutObjectNotPermitted",
    "AccessDenied, true, DstDelObjNotPermitted",
    "KMS.NotFoundException, false, DstKmsKeyNotFound",
    "XMinioInvalidObjectName, false, XMinioInvalidObjectName",
    "no code at all, false, DstRefused"
  })
  void eventHasTheCodeOfAwsOrOfTheDestination(String code, boolean ofMarker, String reason) {
    var body = ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
    assertEquals(reason, Refusal.codeOf(RemoteFailure.refused(400, body), ofMarker));
  }
}
