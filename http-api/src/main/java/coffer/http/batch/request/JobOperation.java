package coffer.http.batch.request;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What each task of a job does, in terms of the S3 API. */
public sealed interface JobOperation {

  /**
   * CopyObject.
   *
   * @param prefix precedes each key; empty, or ends with a slash
   * @param headers all but the source
   */
  record Copy(String bucket, String bucketArn, String prefix, Map<String, String> headers)
      implements JobOperation {}

  /**
   * A request to a subresource of the object, such as {@code PUT ?tagging}.
   *
   * @param until the end of the retention that it sets
   */
  record Change(
      String method,
      String subresource,
      Map<String, String> headers,
      byte[] body,
      Optional<Instant> until)
      implements JobOperation {

    /** Whether the bucket must have Object Lock. */
    public boolean locks() {
      return subresource.equals("retention") || subresource.equals("legal-hold");
    }
  }

  /** GetObject, with a checksum of the answer. */
  record ComputeChecksum(ChecksumAlgorithm algorithm, Checksum.Type type) implements JobOperation {}

  /**
   * Re-encryption in place. SDKs send only the operations of AWS, so it is a built-in function of
   * {@code LambdaInvoke}.
   *
   * @param keyArn empty if each object stays under its key
   */
  record Reencrypt(Optional<String> keyArn) implements JobOperation {
    static final String FUNCTION = "coffer-reencrypt";
    private static final String KEY = "KMSKeyArn";

    private static Reencrypt read(Members invocation) {

      var arguments = invocation.list("UserArguments");
      if (arguments.isEmpty()) {
        return new Reencrypt(Optional.empty());
      }
      if (arguments.size() > 1 || !arguments.getFirst().text("key").orElseThrow().equals(KEY)) {
        throw Members.invalid("The UserArguments of " + FUNCTION + " can have only " + KEY + ".");
      }
      return new Reencrypt(arguments.getFirst().keyArn("value"));
    }
  }

  /** The end of the retention that tasks set. */
  default Optional<Instant> retainUntil() {
    return switch (this) {
      case Copy copy ->
          Optional.ofNullable(copy.headers().get(ObjectLock.RETAIN_UNTIL)).map(Instant::parse);
      case Change change -> change.until();
      case ComputeChecksum _, Reencrypt _ -> Optional.empty();
    };
  }

  /**
   * @param element the child of {@code Operation}
   */
  static JobOperation of(XmlElement element) {
    var members = new Members(element);
    return switch (element.name()) {
      case "S3PutObjectCopy" -> CopyParameters.read(members);
      case "S3PutObjectTagging" ->
          put(
              "tagging",
              element
                  .child("TagSet")
                  .map(set -> TagSet.of(set, TagSet.OF_OBJECT_MAX))
                  .orElse(TagSet.NONE)
                  .xml());
      case "S3DeleteObjectTagging" ->
          new Change("DELETE", "tagging", Map.of(), new byte[0], Optional.empty());
      case "S3PutObjectLegalHold" -> put("legal-hold", document(members.get("LegalHold")));
      case "S3PutObjectRetention" -> retention(members);
      case "S3UpdateObjectEncryption" -> {
        var encryption = members.get("ObjectEncryption");
        encryption.get("SSE-KMS").keyArn("KMSKeyArn");
        yield put("encryption", document(encryption));
      }
      case "S3ComputeObjectChecksum" -> checksum(members);
      case "LambdaInvoke" -> Reencrypt.read(members);
      default -> throw JobSchema.unsupported(element.name());
    };
  }

  private static Change put(String subresource, byte[] body) {
    return new Change("PUT", subresource, Map.of(), body, Optional.empty());
  }

  /** These elements are the same in S3 Control and in S3. */
  private static byte[] document(Members root) {
    var xml = XmlWriter.document(root.element().name());
    root.element().children().forEach(xml::element);
    return xml.bytes();
  }

  private static Change retention(Members members) {
    var retention = members.get("Retention");
    if (retention.has("Mode") != retention.has("RetainUntilDate")) {
      throw Members.invalid("Retention has Mode and RetainUntilDate, or neither.");
    }
    return new Change(
        "PUT",
        "retention",
        members.isOn("BypassGovernanceRetention")
            ? Map.of("x-amz-bypass-governance-retention", "true")
            : Map.of(),
        document(retention),
        retention.time("RetainUntilDate"));
  }

  private static ComputeChecksum checksum(Members members) {
    var algorithm = ChecksumAlgorithm.valueOf(members.text("ChecksumAlgorithm").orElseThrow());
    var type =
        members.text("ChecksumType").map(Checksum.Type::valueOf).orElse(Checksum.Type.FULL_OBJECT);
    if (type == Checksum.Type.COMPOSITE && algorithm == ChecksumAlgorithm.CRC64NVME) {
      throw Members.invalid("The ChecksumType of CRC64NVME must be FULL_OBJECT.");
    }
    return new ComputeChecksum(algorithm, type);
  }
}
