package coffer.http.observe.accesslog;

import coffer.http.server.ErrorResponse;
import coffer.store.text.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * The lines of an access log, as the AWS page "Amazon S3 server access log format" describes them:
 * 27 fields, separated by blanks. Quotes, backslashes, control characters and everything beyond
 * ASCII are percent-encoded, so that no client can end a field or a line.
 */
public final class AccessLine {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss '+0000'", Locale.US)
          .withZone(ZoneOffset.UTC);
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final String NONE = "-";

  private final StringBuilder line = new StringBuilder(512);

  private AccessLine() {}

  /** Returns the line of a record, without its end. */
  public static String of(AccessRecord record) {
    var target = record.target();
    var client = record.client();
    var connection = record.connection();
    var answer = record.answer();
    var line = new AccessLine();
    line.word(target.owner());
    line.word(target.bucket());
    line.raw("[" + TIME.format(record.time()) + "]");
    line.word(client.address());
    line.word(client.requester());
    line.word(record.requestId());
    line.word(record.operation());
    // Encoded twice, as AWS does.
    line.word(target.key().map(key -> encoded(encoded(key))));
    line.quoted(SecretParameters.masked(target.requestLine()));
    boolean answered = answer.status() != 0;
    line.raw(answered ? Integer.toString(answer.status()) : NONE);
    line.word(answer.error());
    line.raw(answer.bytesSent() == 0 ? NONE : Long.toString(answer.bytesSent()));
    line.raw(
        answer.objectSize().isPresent() ? Long.toString(answer.objectSize().getAsLong()) : NONE);
    line.raw(answered ? Long.toString(answer.total().toMillis()) : NONE);
    line.raw(answer.turnAround().map(time -> Long.toString(time.toMillis())).orElse(NONE));
    line.quoted(client.referrer().map(SecretParameters::masked).orElse(NONE));
    line.quoted(client.userAgent().orElse(NONE));
    line.word(target.versionId());
    line.word(ErrorResponse.hostId(record.requestId()));
    line.word(client.signatureVersion());
    line.word(connection.cipherSuite());
    line.word(client.authentication());
    line.word(connection.host());
    line.word(connection.tlsVersion());
    // Access point, whether an ACL was required, and the region that the request came from.
    line.raw(NONE);
    line.raw(NONE);
    line.raw(NONE);
    return line.line.toString();
  }

  private static String encoded(String text) {
    return PercentCoding.encode(text, true);
  }

  private void raw(String field) {
    if (!line.isEmpty()) {
      line.append(' ');
    }
    line.append(field);
  }

  private void word(Optional<String> text) {
    word(text.orElse(""));
  }

  private void word(String text) {
    raw(text.isEmpty() ? NONE : escaped(text, ' '));
  }

  private void quoted(String text) {
    raw("\"" + escaped(text, '"') + "\"");
  }

  private static String escaped(String text, char end) {
    for (int at = 0; at < text.length(); at++) {
      if (!isPlain(text.charAt(at), end)) {
        return escapedBytes(text, end);
      }
    }
    return text;
  }

  private static boolean isPlain(int c, char end) {
    return c >= ' ' && c < 0x7F && c != end && c != '"' && c != '\\';
  }

  private static String escapedBytes(String text, char end) {
    var escaped = new StringBuilder(text.length() + 16);
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      if (isPlain(next, end)) {
        escaped.append((char) next);
      } else {
        HEX.toHexDigits(escaped.append('%'), next);
      }
    }
    return escaped.toString();
  }
}
