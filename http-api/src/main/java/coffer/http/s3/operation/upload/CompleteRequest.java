package coffer.http.s3.operation.upload;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.NumberParameters;
import coffer.http.wire.XmlBodies;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.Optional;

/** The body of CompleteMultipartUpload. */
public final class CompleteRequest {

  private static final String CHECKSUM_PREFIX = "Checksum";

  private CompleteRequest() {}

  /**
   * Parses the listed parts: 1 to 10,000, with ascending numbers.
   *
   * @throws S3Exception MalformedXML, also for unknown elements; InvalidRequest if there are no
   *     parts; InvalidPartOrder; InvalidArgument for invalid part numbers
   */
  public static List<ListedPart> parse(byte[] document) {
    if (document.length == 0) {
      throw withoutParts();
    }
    var root = XmlBodies.COMPLETE_UPLOAD.read(document);
    if (root.children().isEmpty()) {
      throw withoutParts();
    }
    var parts = root.children().stream().map(CompleteRequest::part).toList();
    for (var i = 1; i < parts.size(); i++) {
      if (parts.get(i).number() <= parts.get(i - 1).number()) {
        throw new S3Exception(S3Error.InvalidPartOrder);
      }
    }
    return parts;
  }

  static S3Exception withoutParts() {
    return new S3Exception(S3Error.InvalidRequest, "You must specify at least one part");
  }

  private static ListedPart part(XmlElement element) {
    Optional<String> number = Optional.empty();
    Optional<String> etag = Optional.empty();
    Optional<Checksum> checksum = Optional.empty();
    for (var child : element.children()) {
      var text = child.text().strip();
      switch (child.name()) {
        case "PartNumber" -> number = once(number, text);
        case "ETag" -> etag = once(etag, EntityTags.bare(text));
        default -> checksum = once(checksum, checksum(child.name(), text));
      }
    }
    return new ListedPart(
        NumberParameters.partNumber(number.orElseThrow(CompleteRequest::malformed)),
        etag.orElseThrow(CompleteRequest::malformed),
        checksum);
  }

  private static Checksum checksum(String element, String value) {
    var algorithm =
        element.startsWith(CHECKSUM_PREFIX)
            ? ChecksumAlgorithm.ofName(element.substring(CHECKSUM_PREFIX.length()))
            : Optional.<ChecksumAlgorithm>empty();
    if (algorithm.isEmpty() || !ChecksumMath.isValid(algorithm.get(), value)) {
      throw malformed();
    }
    return new Checksum(algorithm.get(), Checksum.Type.FULL_OBJECT, value);
  }

  private static <T> Optional<T> once(Optional<T> before, T value) {
    if (before.isPresent()) {
      throw malformed();
    }
    return Optional.of(value);
  }

  private static S3Exception malformed() {
    return new S3Exception(S3Error.MalformedXML);
  }
}
