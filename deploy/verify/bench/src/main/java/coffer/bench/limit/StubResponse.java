package coffer.bench.limit;

import coffer.bench.wire.Body;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The response of a stub server. The client can continue as with a real one, since an object has
 * the size that is part of its key.
 *
 * @param body of which {@code count} bytes from {@code from} on are sent
 */
record StubResponse(int status, Body body, long from, long count) {
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,18})-(\\d{1,18})");
  private static final Pattern KEY = Pattern.compile("/bench/[a-z]+/(\\d{1,18})/");
  private static final Pattern KEYS = Pattern.compile("max-keys=(\\d{1,4})");
  private static final StubResponse OK = new StubResponse(200, Body.EMPTY, 0, 0);
  private static final StubResponse NO_CONTENT = new StubResponse(204, Body.EMPTY, 0, 0);
  private static final StubResponse SESSION =
      xml(
          "<CreateSessionResult><Credentials><AccessKeyId>stub</AccessKeyId>"
              + "<SecretAccessKey>stub</SecretAccessKey><SessionToken>"
              + "t".repeat(256)
              + "</SessionToken></Credentials></CreateSessionResult>");
  private static final StubResponse UPLOAD =
      xml(
          "<InitiateMultipartUploadResult><UploadId>stub</UploadId></InitiateMultipartUploadResult>");
  private static final String LISTED =
      "<Contents><Key>bench/read/4096/123456</Key><LastModified>2026-01-01T00:00:00.000Z"
          + "</LastModified><ETag>&quot;00000000000000000000000000000000&quot;</ETag>"
          + "<Size>4096</Size><StorageClass>EXPRESS_ONEZONE</StorageClass></Contents>";

  private static StubResponse xml(String text) {
    return whole(Body.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static StubResponse whole(Body body) {
    return new StubResponse(200, body, 0, body.length());
  }

  /**
   * @param target path and query
   * @param range the value of the Range header; empty for none
   */
  static StubResponse to(String method, String target, String range) {
    return switch (method) {
      case "GET" -> {
        var keys = KEYS.matcher(target);
        if (target.contains("?session")) {
          yield SESSION;
        } else if (keys.find()) {
          yield xml(LISTED.repeat(Integer.parseInt(keys.group(1))));
        }
        var key = KEY.matcher(target);
        var object = key.find() ? Body.ofLength(Long.parseLong(key.group(1))) : Body.EMPTY;
        var asked = RANGE.matcher(range);
        if (asked.matches()) {
          long from = Long.parseLong(asked.group(1));
          yield new StubResponse(206, object, from, Long.parseLong(asked.group(2)) + 1 - from);
        }
        yield whole(object);
      }
      case "POST" -> target.contains("uploads=") ? UPLOAD : OK;
      case "DELETE" -> NO_CONTENT;
      default -> OK;
    };
  }
}
