package coffer.http.s3.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv4.SigningKey;
import coffer.http.fakes.Samples;
import coffer.store.text.PercentCoding;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The ways in which a client signs a request. Each signs as much as it can. */
enum SignatureKind {
  VERSION_4_HEADER,
  VERSION_4_LINK,
  VERSION_2_HEADER,
  VERSION_2_LINK;

  static final String KEY_ID = "AKIDEXAMPLE";
  static final String SECRET = "secret";

  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final String TIME = "20260101T000000Z";
  private static final String SCOPE = "20260101/us-east-1/s3/aws4_request";
  private static final String CREDENTIAL = KEY_ID + "/" + SCOPE;
  private static final String NO_HASH = "UNSIGNED-PAYLOAD";
  private static final byte[] KEY = SigningKey.derive(SECRET, "20260101", "us-east-1", "s3");

  boolean isVersion2() {
    return this == VERSION_2_HEADER || this == VERSION_2_LINK;
  }

  Draft sign(Draft draft) {
    return switch (this) {
      case VERSION_4_HEADER -> {
        var dated = draft.with(Map.of("x-amz-date", TIME, "x-amz-content-sha256", NO_HASH));
        yield dated.with(
            "authorization",
            "%s Credential=%s,SignedHeaders=%s,Signature=%s"
                .formatted(ALGORITHM, CREDENTIAL, headerNames(dated), version4(dated)));
      }
      case VERSION_4_LINK -> {
        var dated =
            draft.with(
                Map.of(
                    "?X-Amz-Algorithm", ALGORITHM,
                    "?X-Amz-Credential", CREDENTIAL,
                    "?X-Amz-Date", TIME,
                    "?X-Amz-Expires", "60",
                    "?X-Amz-SignedHeaders", headerNames(draft)));
        yield dated.with("?X-Amz-Signature", version4(dated));
      }
      case VERSION_2_HEADER -> {
        var dated = draft.with("x-amz-date", "Thu, 01 Jan 2026 00:00:00 GMT");
        yield dated.with("authorization", "AWS " + KEY_ID + ":" + version2(dated, ""));
      }
      case VERSION_2_LINK -> {
        var end = Long.toString(Samples.NOW.getEpochSecond() + 60);
        yield draft.with(
            Map.of("?AWSAccessKeyId", KEY_ID, "?Expires", end, "?Signature", version2(draft, end)));
      }
    };
  }

  private static String headerNames(Draft draft) {
    return String.join(";", draft.headers(name -> true).keySet());
  }

  private static String lines(Map<String, String> headers) {
    return headers.entrySet().stream()
        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
        .collect(joining());
  }

  private static String version4(Draft draft) {
    var query =
        draft.query().parameters().stream()
            .map(one -> one.name() + "=" + PercentCoding.encode(one.value(), false))
            .collect(joining("&"));
    var headers = lines(draft.headers(name -> true));
    var canonical =
        String.join(
            "\n", draft.method(), draft.path(), query, headers, headerNames(draft), NO_HASH);
    var hex = HexFormat.of();
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(canonical.getBytes(UTF_8));
      var text = String.join("\n", ALGORITHM, TIME, SCOPE, hex.formatHex(hash));
      return hex.formatHex(mac("HmacSHA256", KEY, text));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static String version2(Draft draft, String date) {
    var query =
        draft.query().parameters().stream()
            .filter(one -> SigV2Request.signs(one.name()))
            .map(one -> one.value().isEmpty() ? one.name() : one.name() + "=" + one.value())
            .collect(joining("&"));
    var text =
        String.join(
            "\n",
            draft.method(),
            draft.parts().getOrDefault("content-md5", ""),
            draft.parts().getOrDefault("content-type", ""),
            date,
            lines(draft.headers(name -> name.startsWith("x-amz-")))
                + draft.path()
                + (query.isEmpty() ? "" : "?" + query));
    try {
      return Base64.getEncoder().encodeToString(mac("HmacSHA1", SECRET.getBytes(UTF_8), text));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static byte[] mac(String algorithm, byte[] key, String text)
      throws GeneralSecurityException {
    var mac = Mac.getInstance(algorithm);
    mac.init(new SecretKeySpec(key, algorithm));
    return mac.doFinal(text.getBytes(UTF_8));
  }
}
