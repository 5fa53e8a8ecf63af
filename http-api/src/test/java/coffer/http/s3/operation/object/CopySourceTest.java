package coffer.http.s3.operation.object;

import static coffer.http.s3.operation.object.Fixtures.DIRECTORY;
import static coffer.http.s3.operation.object.Fixtures.assertRefused;
import static coffer.http.s3.operation.object.Fixtures.headers;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.s3.operation.object.CopyObject.Directive;
import coffer.store.encryption.ObjectEncryption;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopySourceTest {

  @ParameterizedTest
  @CsvSource({
    "b/k, b, k",
    "/b/k, b, k",
    "b/a/b%20c.txt, b, a/b c.txt",
    "b%2Fa%2Fb, b, a/b",
    "b//k, b, /k",
    "b/a+b, b, a b",
    "b/a%2Bb, b, a+b",
    "/b/a+%2B?versionId=null, b, a +",
    "b/a%252Fb, b, a%2Fb",
    "b/%C3%A9, b, é",
    "b/k?versionId=null, b, k",
    "b/k%3FversionId=x, b, k?versionId=x",
    "b/../other/k, b, ../other/k",
  })
  void isDecodedOnce(String header, String bucket, String key) {
    var source = CopySource.parse(header);
    assertEquals(bucket, source.bucket());
    assertEquals(key, source.key());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/",
        "b",
        "b/",
        "/b/",
        "//k",
        "b/%",
        "b/%4",
        "b/%zz",
        "b/%ff",
        "b/%c0%af",
        "b/k?versionId=",
        "b/k?versionId=null?versionId=null",
        "b/k?versionId=null&versionId=null",
        "b/k?versionId=3sL4kqtJlcpXroDTDmJ"
      })
  void rejectsSourceWithoutObject(String header) {
    assertRefused(S3Error.InvalidArgument, () -> CopySource.parse(header));
  }

  @ParameterizedTest
  @CsvSource({
    "arn:aws:s3:r:0:accesspoint/point/object/k/object/l, arn:aws:s3:r:0:accesspoint/point",
    "arn%3Aaws%3As3%3Ar%3A0%3Aaccesspoint%2Fpoint%2Fobject%2Fk/object/l,"
        + " arn:aws:s3:r:0:accesspoint/point",
    "point--zone1-az1--xa-s3/k/object/l, point--zone1-az1--xa-s3",
    "point-aqfqprnstn7aefdfbarligizwgyfouse1a-s3alias/k/object/l,"
        + " point-aqfqprnstn7aefdfbarligizwgyfouse1a-s3alias"
  })
  void acceptsAccessPoints(String header, String bucket) {
    assertEquals(new CopySource(bucket, "k/object/l", Optional.empty()), CopySource.parse(header));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "arn:aws:s3:r:0:accesspoint/point",
        "arn:aws:s3:r:0:accesspoint/point/object/",
        "arn:aws:s3:::bucket/k"
      })
  void rejectsArnWithoutObject(String header) {
    assertRefused(S3Error.InvalidArgument, () -> CopySource.parse(header));
  }

  @Test
  void limitsKeyLength() {
    assertEquals("k".repeat(1024), CopySource.parse("b/" + "k".repeat(1024)).key());
    assertRefused(S3Error.KeyTooLongError, () -> CopySource.parse("b/" + "k".repeat(1025)));
    assertRefused(S3Error.KeyTooLongError, () -> CopySource.parse("b/" + "é".repeat(513)));
  }

  @Test
  void rejectsCopyOntoItselfWithoutChange() {
    var self = new CopySource("b", "k", Optional.empty());
    assertFalse(CopyObject.changes("b", "k", self, Directive.COPY, headers()));
    assertTrue(CopyObject.changes("b", "other", self, Directive.COPY, headers()));
    var older = new CopySource("b", "k", Optional.of("0123456789abcdef0123456789abcdef"));
    assertTrue(CopyObject.changes("b", "k", older, Directive.COPY, headers()));
    assertTrue(CopyObject.changes("b", "k", self, Directive.REPLACE, headers()));
    assertTrue(
        CopyObject.changes(
            "b", "k", self, Directive.COPY, headers("x-amz-server-side-encryption", "AES256")));
    var plain = ObjectEncryption.SSE_S3;
    var kms = ObjectEncryption.kms("arn:k", false);
    assertRefused(S3Error.InvalidRequest, () -> CopyObject.requireChange(false, plain, plain));
    assertDoesNotThrow(() -> CopyObject.requireChange(false, kms, plain));
    assertDoesNotThrow(() -> CopyObject.requireChange(true, plain, plain));
  }

  @Test
  void refusesUnknownDirectives() {
    assertEquals(Directive.COPY, Directive.of(headers()));
    assertRefused(
        S3Error.InvalidArgument, () -> Directive.of(headers("x-amz-metadata-directive", "copy")));
  }

  @Test
  void parsesRenameSource() {
    for (var source : new String[] {"a/b%20c", "/a/b%20c"}) {
      var rename = RenameObject.rename(DIRECTORY, "new", headers("x-amz-rename-source", source));
      assertEquals("a/b c", rename.sourceKey());
    }
    assertRefused(S3Error.InvalidArgument, () -> RenameObject.rename(DIRECTORY, "new", headers()));
    for (var token : new String[] {"", "x".repeat(65), "tab\t", "é"}) {
      assertRefused(
          S3Error.InvalidArgument,
          () ->
              RenameObject.rename(
                  DIRECTORY,
                  "new",
                  headers("x-amz-rename-source", "a", "x-amz-client-token", token)));
    }
  }
}
