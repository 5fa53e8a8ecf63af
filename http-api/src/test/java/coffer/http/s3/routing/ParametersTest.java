package coffer.http.s3.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.S3Call;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.fakes.Samples;
import coffer.http.wire.Query;
import coffer.http.wire.parameter.FormParameters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operation sees its own parameters and those that belong to none. */
final class ParametersTest {
  private static S3Call call(String target, Map<String, String> headers) {
    return new S3Call(
        Samples.request("GET", target, headers), Samples.root(), new PayloadSigning.Unsigned());
  }

  @Test
  void headersOfOtherOperationsAreRemoved() {
    var call =
        call(
            "/general/key",
            Map.of("x-amz-metadata-directive", "COPY", "x-amz-meta-a", "1", "referer", "here"));

    var put = S3Parameters.narrow("PutObject", call).request().headers();
    var delete = S3Parameters.narrow("DeleteObject", call).request().headers();

    assertFalse(put.has("x-amz-metadata-directive"));
    assertTrue(put.has("x-amz-meta-a"));
    assertFalse(delete.has("x-amz-meta-a"));
    assertTrue(delete.has("referer"));
  }

  @Test
  void operationWithoutARowSeesNoParameterOfOthers() {
    var call = call("/general?prefix=home/&x-id=Head&prefix=again&versionId=1", Map.of());

    assertEquals(
        List.of(new Query.Parameter("x-id", "Head")),
        S3Parameters.narrow("HeadBucket", call).request().query().parameters());
  }

  @Test
  void callWithoutStrayParametersIsNotCopied() {
    var call =
        call(
            "/general/key?versionId=1",
            Map.of("range", "bytes=0-1", "x-amz-server-side-encryption", "to be refused"));

    assertSame(call, S3Parameters.narrow("GetObject", call));
  }

  @ParameterizedTest
  @CsvSource({
    "CreateSession, x-amz-server-side-encryption-customer-key",
    "UpdateObjectEncryption, x-amz-server-side-encryption-customer-key",
    "UploadPart, x-amz-server-side-encryption",
    "PutObject, x-amz-grant-write"
  })
  void requestForAnEncryptionOrGrantIsNotDropped(String operation, String header) {
    var call = call("/general/key", Map.of(header, "asked"));

    assertSame(call, S3Parameters.narrow(operation, call));
  }

  @Test
  void formParametersBelongToTheirOperation() {
    assertTrue(FormParameters.has("CreateUser", "PermissionsBoundary"));
    assertFalse(FormParameters.has("AttachUserPolicy", "PermissionsBoundary"));
    assertTrue(FormParameters.has("AssumeRole", "Tags.member.1.Key"));
    assertFalse(FormParameters.has("AssumeRoleWithWebIdentity", "Tags.member.1.Key"));
    assertFalse(FormParameters.has("NoSuchOperation", "UserName"));
  }
}
