package coffer.http.iam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StsAnswerTest {
  private static final String GET = "/?Action=GetCallerIdentity&Version=2011-06-15";
  private static final Map<String, String> SIGNED = Map.of("Authorization", "AWS4-HMAC-SHA256 ...");

  private static byte[] content(S3Response response) {
    return ((S3Response.Whole) response.content()).bytes();
  }

  private static StsException refused(String target, String body) {
    var request = Samples.request("POST", target, Map.of());
    var form = StsForm.of(request, body.getBytes(StandardCharsets.UTF_8));
    return assertThrows(StsException.class, () -> form.require("GetCallerIdentity", "2011-06-15"));
  }

  @Test
  void readsParametersFromQueryAndBody() {
    StsForm.of(Samples.request("GET", GET, Map.of()), new byte[0])
        .require("GetCallerIdentity", "2011-06-15");
    StsForm.of(
            Samples.request("POST", "/?Version=2011-06-15", Map.of()),
            "Action=GetCallerIdentity".getBytes(StandardCharsets.UTF_8))
        .require("GetCallerIdentity", "2011-06-15");
    assertEquals(StsException.Code.MissingAction, refused("/", "Version=2011-06-15").code());
    assertEquals(
        "Could not find operation AssumeRole for version 2011-06-15",
        refused("/", "Action=AssumeRole&Version=2011-06-15").getMessage());
    assertEquals(
        "Could not find operation GetCallerIdentity for version NO_VERSION_SPECIFIED",
        refused("/?Action=GetCallerIdentity", "").getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "InvalidAccessKeyId, 403, InvalidClientTokenId",
    "SignatureDoesNotMatch, 403, SignatureDoesNotMatch",
    "RequestTimeTooSkewed, 403, SignatureDoesNotMatch",
    "AuthorizationHeaderMalformed, 400, IncompleteSignature",
    "AccessDenied, 400, IncompleteSignature",
    "SlowDown, 503, ServiceUnavailable",
    "InternalError, 500, InternalFailure",
  })
  void errorsUseStsCodes(S3Error error, int status, String code) {
    var response =
        new StsAnswer(Samples.request("POST", "/", SIGNED)).refusal(new S3Exception(error));
    assertEquals(status, response.status());
    var xml = XmlElement.parse(content(response), "ErrorResponse");
    var inner = xml.child("Error").orElseThrow();
    assertEquals(code, inner.childText("Code").orElseThrow());
    assertEquals(status < 500 ? "Sender" : "Receiver", inner.childText("Type").orElseThrow());
    assertTrue(inner.childText("Message").isPresent() && xml.childText("RequestId").isPresent());
  }

  @Test
  void returnsJsonIfAccepted() {
    var request = Samples.request("GET", GET, Map.of("Accept", "application/json"));
    var answer = new StsAnswer(request);
    assertEquals(
        "{\"GetCallerIdentityResponse\":{\"GetCallerIdentityResult\":{"
            + "\"Account\":\"000000000000\",\"Arn\":\"arn:aws:iam::000000000000:root\","
            + "\"UserId\":\"000000000000\"},\"ResponseMetadata\":{\"RequestId\":\""
            + request.requestId()
            + "\"}}}",
        new String(
            content(answer.callerIdentity(Principal.root(Samples.ACCOUNT))),
            StandardCharsets.UTF_8));
    assertEquals(
        "{\"Error\":{\"Type\":\"Sender\",\"Code\":\"MissingAuthenticationToken\","
            + "\"Message\":\"Request is missing Authentication Token\"},\"RequestId\":\""
            + request.requestId()
            + "\"}",
        new String(
            content(answer.refusal(new S3Exception(S3Error.AccessDenied))),
            StandardCharsets.UTF_8));
  }
}
