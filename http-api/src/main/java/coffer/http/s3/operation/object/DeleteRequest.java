package coffer.http.s3.operation.object;

import coffer.http.wire.XmlBodies;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import java.util.List;
import java.util.Optional;

/**
 * The body of DeleteObjects.
 *
 * @param entries 1 to 1,000
 * @param quiet whether only failures are reported
 */
record DeleteRequest(List<Entry> entries, boolean quiet) {
  /** An object to delete, as submitted. */
  record Entry(
      String key,
      Optional<String> versionId,
      Optional<String> etag,
      Optional<String> lastModifiedTime,
      Optional<String> size) {}

  /** Parses the body; fails with MalformedXML, also for unknown elements. */
  static DeleteRequest parse(byte[] document) {
    var root = XmlBodies.DELETE.read(document);
    var entries = root.children("Object").stream().map(DeleteRequest::entry).toList();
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
