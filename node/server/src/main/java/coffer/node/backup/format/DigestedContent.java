package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace.Content;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A content whose SHA-256 is computed while it is read. */
public final class DigestedContent implements Content {
  private final Content content;
  private final MessageDigest digest = Hashes.sha256();

  public DigestedContent(Content content) {
    this.content = content;
  }

  /** Copies a content; returns its digest. */
  public static String copy(Content content, OutputStream to) throws IOException {
    var digested = new DigestedContent(content);
    for (long at = 0; at < content.length(); ) {
      var slice = digested.read(at, (int) Math.min(1 << 20, content.length() - at));
      to.write(slice);
      at += slice.length;
    }
    return digested.sha256();
  }

  @Override
  public long length() {
    return content.length();
  }

  @Override
  public byte[] read(long offset, int length) throws IOException {
    var bytes = content.read(offset, length);
    digest.update(bytes);
    return bytes;
  }

  /** In hex; call once, when all bytes are read. */
  public String sha256() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
