package coffer.http.console;

import coffer.store.checksum.Hashes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/**
 * A file of the console, as it is sent.
 *
 * @param entityTag weak, as it names both forms
 */
record ConsoleFile(String contentType, byte[] plain, byte[] gzipped, String entityTag) {
  static ConsoleFile of(String contentType, byte[] plain) {
    var tag = HexFormat.of().formatHex(Hashes.sha256().digest(plain), 0, 12);
    return new ConsoleFile(contentType, plain, gzip(plain), "W/\"" + tag + '"');
  }

  private static byte[] gzip(byte[] plain) {
    var gzipped = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(gzipped)) {
      out.write(plain);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return gzipped.toByteArray();
  }
}
