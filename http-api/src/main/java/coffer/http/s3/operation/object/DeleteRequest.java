package coffer.http.s3.operation.object;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.XmlBodies;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The body of DeleteObjects.
 *
 * @param entries 1 to 1,000
 * @param quiet whether only failures are reported
 */
record DeleteRequest(List<Entry> entries, boolean quiet) {
  /**
   * A key that is too long fails alone, and the answer repeats it. Together the entries have no
   * more than 1,000 valid ones can.
   */
  private static final int CHARS_MAX = 1000 * (1024 + 256);

  /** An object to delete, as submitted. */
  record Entry(
      String key,
      Optional<String> versionId,
      Optional<String> etag,
      Optional<String> lastModifiedTime,
      Optional<String> size) {

    private int characters() {
      return key.length()
          + Stream.of(versionId, etag, lastModifiedTime, size)
              .flatMap(Optional::stream)
              .mapToInt(String::length)
              .sum();
    }
  }

  /** Parses the body; fails with MalformedXML, also for unknown elements, or KeyTooLongError. */
  static DeleteRequest parse(byte[] document) {
    var root = XmlBodies.DELETE.read(document);
    var entries = root.children("Object").stream().map(DeleteRequest::entry).toList();
    if (entries.stream().mapToInt(Entry::characters).sum() > CHARS_MAX) {
      throw new S3Exception(
          S3Error.KeyTooLongError,
          "The keys, version IDs and conditions have more than "
              + CHARS_MAX
              + " characters together.");
    }
    var quiet = root.childText("Quiet").filter("true"::equals).isPresent();
    return new DeleteRequest(entries, quiet);
  }

  private static Entry entry(XmlElement element) {
    var key =
        element
            .childText("Key")
            .filter(text -> !text.isEmpty())
            .orElseThrow(() -> XmlSchema.malformed("Key is empty"));
    return new Entry(
        key,
        element.childText("VersionId").map(String::strip).filter(text -> !text.isEmpty()),
        element.childText("ETag"),
        element.childText("LastModifiedTime"),
        element.childText("Size").map(String::strip));
  }
}
