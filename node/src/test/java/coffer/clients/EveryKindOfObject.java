package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.reader.StoreReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** Objects of each mode of encryption and each stored form, labelled for a {@link StoreReader}. */
final class EveryKindOfObject implements AutoCloseable {
  private static final String BUCKET = "every-kind";

  /** These lengths are stored in the index, in a journal, and in a file of their own. */
  private static final List<Integer> SIZES = List.of(1600, 80_000, 600_000);

  private final StartedServer node;
  private final String keyArn;
  private final List<Version> versions = new ArrayList<>();
  private final Map<String, Integer> lengths = new TreeMap<>();
  private final Set<String> underKey = new TreeSet<>();
  private final CompleteMultipartUploadRequest openUpload;
  private S3Client s3;

  private record Version(String label, GetObjectRequest request, List<Object> description) {}

  /** Stores the objects, some of them under that KMS key. */
  EveryKindOfObject(StartedServer node, String keyArn) {
    this.node = node;
    s3 = node.s3();
    this.keyArn = keyArn;
    s3.createBucket(create -> create.bucket(BUCKET).objectLockEnabledForBucket(true));
    var directory = DirectoryBuckets.create(s3, BUCKET);
    DirectoryBuckets.encryptWithKms(s3, directory, keyArn);
    for (int form = 0; form < SIZES.size(); form++) {
      int bytes = SIZES.get(form);
      put("s3-" + form, bytes, put -> put.serverSideEncryption("AES256"));
      put("aws/s3-" + form, bytes, put -> put.serverSideEncryption("aws:kms"));
      put("kms-" + form, bytes, put -> under("aws:kms", put).tagging("a=b"));
      put("cached-" + form, bytes, put -> under("aws:kms", put).bucketKeyEnabled(true));
      put("dsse-" + form, bytes, put -> under("aws:kms:dsse", put));
      put("dir-" + form, bytes, put -> put.bucket(directory));
    }
    put("older", 80_000, put -> under("aws:kms:dsse", put));
    s3.deleteObject(delete -> delete.bucket(BUCKET).key("older"));
    var nextYear = Instant.now().plus(Duration.ofDays(365));
    put(
        "locked",
        80_000,
        put ->
            under("aws:kms", put).objectLockMode("GOVERNANCE").objectLockRetainUntilDate(nextYear));
    s3.putObject(put -> put.bucket(directory).key("appended"), body("appended", 1600));
    put("appended", 80_000, put -> put.bucket(directory).writeOffsetBytes(1600L));
    remember(
        "parts", BUCKET, s3.completeMultipartUpload(upload("parts", 5 << 20, 1600)).versionId());
    openUpload = upload("open", 80_000);
    underKey.add("open");
    put("deleted", 80_000, put -> put.bucket(directory));
    s3.deleteObject(delete -> delete.bucket(directory).key("deleted"));
    versions.removeLast();
  }

  /** The length of each object by its label. An open upload and a deleted object are among them. */
  Map<String, Integer> lengths() {
    return lengths;
  }

  /** The labels of the objects that do not depend on the KMS key. */
  Set<String> notUnderKey() {
    var others = new TreeSet<>(lengths.keySet());
    others.removeAll(underKey);
    return others;
  }

  /** Completes the open upload, and writes new objects under the keys that were used before. */
  void writeMore() {
    // The rotation of the root key has ended the sessions that the client has cached.
    s3.close();
    s3 = node.s3();
    remember("open", BUCKET, s3.completeMultipartUpload(openUpload).versionId());
    put("new-s3", 1600, put -> put.serverSideEncryption("AES256"));
    put("new-aws", 1600, put -> put.serverSideEncryption("aws:kms"));
    put("new-kms", 1600, put -> under("aws:kms", put).bucketKeyEnabled(true));
    put("new-dir", 1600, put -> put.bucket(DirectoryBuckets.name(BUCKET)));
  }

  void assertUnchanged() {
    for (var version : versions) {
      var label = version.label();
      var read = s3.getObjectAsBytes(version.request());
      assertArrayEquals(
          StoreReader.plaintext(label, lengths.get(label)), read.asByteArray(), label);
      assertEquals(version.description(), describe(read.response()), label);
    }
  }

  private PutObjectRequest.Builder under(String mode, PutObjectRequest.Builder put) {
    return put.serverSideEncryption(mode).ssekmsKeyId(keyArn);
  }

  private RequestBody body(String label, int bytes) {
    lengths.merge(label, bytes, Integer::sum);
    return RequestBody.fromBytes(StoreReader.plaintext(label, bytes));
  }

  private void put(String label, int bytes, UnaryOperator<PutObjectRequest.Builder> options) {
    var request = options.apply(PutObjectRequest.builder().bucket(BUCKET).key(label)).build();
    remember(label, request.bucket(), s3.putObject(request, body(label, bytes)).versionId());
  }

  private CompleteMultipartUploadRequest upload(String label, int... partBytes) {
    var id =
        s3.createMultipartUpload(
                create ->
                    create
                        .bucket(BUCKET)
                        .key(label)
                        .serverSideEncryption("aws:kms")
                        .ssekmsKeyId(keyArn))
            .uploadId();
    var parts = new ArrayList<CompletedPart>();
    for (int bytes : partBytes) {
      int number = parts.size() + 1;
      var stored =
          s3.uploadPart(
              part -> part.bucket(BUCKET).key(label).uploadId(id).partNumber(number),
              body(label, bytes));
      parts.add(CompletedPart.builder().partNumber(number).eTag(stored.eTag()).build());
    }
    return CompleteMultipartUploadRequest.builder()
        .bucket(BUCKET)
        .key(label)
        .uploadId(id)
        .multipartUpload(upload -> upload.parts(parts))
        .build();
  }

  private void remember(String label, String bucket, String versionId) {
    var request =
        GetObjectRequest.builder()
            .bucket(bucket)
            .key(label)
            .versionId(versionId)
            .checksumMode("ENABLED")
            .build();
    var response = s3.getObjectAsBytes(request).response();
    versions.add(new Version(label, request, describe(response)));
    if (keyArn.equals(response.ssekmsKeyId())) {
      underKey.add(label);
    }
  }

  /**
   * Everything that the SDK knows of an object: its ETag, dates, checksums, lock, key and so on.
   */
  private static List<Object> describe(GetObjectResponse response) {
    return response.sdkFields().stream()
        .<Object>map(field -> field.memberName() + "=" + field.getValueOrDefault(response))
        .toList();
  }

  @Override
  public void close() {
    s3.close();
  }
}
