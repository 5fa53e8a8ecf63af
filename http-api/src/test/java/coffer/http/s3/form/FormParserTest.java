package coffer.http.s3.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Exception;
import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** The test of forms, whole and in pieces of every size. */
final class FormParserTest {
  private static final String BOUNDARY = "xYz";

  private record Parsed(Form form, String file) {}

  private static Parsed parse(String text, int pieceBytes) {
    var parser = new FormParser(BOUNDARY);
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    var form = new Form(Map.of(), "");
    var file = new ByteArrayOutputStream();
    for (int at = 0; at < bytes.length; at += pieceBytes) {
      var piece = Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + pieceBytes));
      for (var event : parser.accept(ByteString.fromArray(piece))) {
        switch (event) {
          case FormEvent.Fields(var found) -> form = found;
          case FormEvent.Data(var data) -> file.writeBytes(data.toArray());
          case FormEvent.End end -> throw new AssertionError("too early");
        }
      }
    }
    assertEquals(List.of(new FormEvent.End()), parser.end());
    return new Parsed(form, file.toString(StandardCharsets.UTF_8));
  }

  private static String part(String disposition, String content) {
    return "--xYz\r\nContent-Disposition: form-data; "
        + disposition
        + "\r\n\r\n"
        + content
        + "\r\n";
  }

  private static String code(String text) {
    return assertThrows(S3Exception.class, () -> parse(text, text.length())).error().code();
  }

  @Test
  void fieldsDoNotCopyTheFileThatArrivesWithThem() {
    var form = new StringBuilder();
    for (int field = 0; field < 300; field++) {
      form.append(part("name=f" + field, ""));
    }
    var piece = ByteString.fromString(form + part("name=file", "k".repeat(1 << 20)));
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    var events = new FormParser(BOUNDARY).accept(piece);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertEquals(2, events.size());
    assertTrue(allocated < 10L * piece.size(), allocated + " bytes");
  }

  @Test
  void fileIsFoundInPiecesOfAnySize() {
    var content = "a\r\n--xY\r\n--x\r\r\n--xYéz\r\n-";
    var form =
        "preamble\r\n"
            + part("name=\"Key\"", "a/${filename}")
            + part("name=empty", "")
            + part("name=\"file\"; filename=\"C:\\dir\\b \\\"ö.txt\"", content)
            + part("name=submit", "ignored")
            + "--xYz--\r\nepilogue";
    for (int bytes = 1; bytes <= form.length(); bytes++) {
      var parsed = parse(form, bytes);
      assertEquals(content, parsed.file());
      assertEquals(Map.of("key", "a/${filename}", "empty", ""), parsed.form().fields());
      assertEquals("a/b \"ö.txt", parsed.form().key());
    }
  }

  @Test
  void fileMayBeEmpty() {
    var parsed = parse(part("name=\"file\"", "") + "--xYz--", 7);
    assertEquals("", parsed.file());
    assertEquals("", parsed.form().filename());
  }

  @Test
  void malformedFormsAreRefused() {
    var file = part("name=file", "x");
    assertEquals("MalformedPOSTRequest", code(""));
    assertEquals("MalformedPOSTRequest", code("key=a"));
    assertEquals("MalformedPOSTRequest", code(file));
    assertEquals("MalformedPOSTRequest", code(file.substring(0, file.length() - 2)));
    assertEquals("MalformedPOSTRequest", code(part("name=\"key", "a") + file + "--xYz--"));
    assertEquals("MalformedPOSTRequest", code(part("names=\"key\"", "a") + file + "--xYz--"));
    assertEquals("MalformedPOSTRequest", code(part("name=a; name=b", "a") + file + "--xYz--"));
    assertEquals("MalformedPOSTRequest", code("--xYz\r\n\r\nx\r\n" + file + "--xYz--"));
    assertEquals("MalformedPOSTRequest", code("--xYzz\r\n" + file + "--xYz--"));
    assertEquals("MalformedPOSTRequest", code(part("name=file", "x\r\n--xYzz") + "--xYz--"));
    assertEquals("InvalidArgument", code(part("name=key", "a") + "--xYz--"));
    var twice = part("name=key", "a") + part("name=KEY", "b") + file + "--xYz--";
    assertEquals("InvalidArgument", code(twice));
  }

  @Test
  void fieldsHaveALimitWhereEverTheyStand() {
    var large = part("name=policy", "x".repeat(FormParser.FIELDS_BYTES_MAX));
    var file = part("name=file", "x");
    assertEquals("MaxPostPreDataLengthExceededError", code(large + file + "--xYz--"));
    assertEquals("MaxPostPreDataLengthExceededError", code(file + large + "--xYz--"));
    var parser = new FormParser(BOUNDARY);
    var piece = ByteString.fromArray(new byte[1000]);
    var refused =
        assertThrows(
            S3Exception.class,
            () -> {
              for (int i = 0; i < 100; i++) {
                parser.accept(piece);
              }
            });
    assertEquals("MaxPostPreDataLengthExceededError", refused.error().code());
  }

  @Test
  void contentTypeNamesTheBoundary() {
    assertEquals("a b", PartHead.boundary("Multipart/Form-Data; charset=utf-8; boundary=\"a b\""));
    assertEquals("abc", PartHead.boundary("multipart/form-data;boundary=abc"));
    for (var type : List.of("", "text/plain", "application/x-www-form-urlencoded")) {
      var refused = assertThrows(S3Exception.class, () -> PartHead.boundary(type));
      assertTrue(refused.details().containsKey("Condition"), type);
    }
    for (var none : List.of("", "; boundary=", "; boundary=é", "; boundary=" + "a".repeat(71))) {
      assertThrows(S3Exception.class, () -> PartHead.boundary("multipart/form-data" + none));
    }
  }
}
