package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.digest.Digests;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Rows of the index are swapped, copied and edited on the disk of a stopped node: what they tell is
 * refused from then on, wherever it is asked for, and told in the audit log and the metrics.
 */
final class EditedRowsIT {
  private static final String EDITED = "edited-rows";
  private static final String OTHER = "other-rows";
  private static final String RULED = "ruled-rows";
  private static final String WHOLE = "whole-rows";
  private static final String POLICY =
      """
      {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*",
      "Action":"s3:DeleteObject","Resource":"arn:aws:s3:::ruled-rows/*"}]}\
      """;

  private static StartedServer server;
  private static S3Client s3;
  private static String oldVersion;

  @BeforeAll
  static void edit() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
    for (var bucket : new String[] {EDITED, OTHER, RULED, WHOLE}) {
      s3.createBucket(b -> b.bucket(bucket));
      put(bucket, "whole");
    }
    for (var key :
        new String[] {
          "swapped/1",
          "swapped/2",
          "source",
          "first",
          "second",
          "fact",
          "gone",
          "again",
          "mixed/1",
          "mixed/2"
        }) {
      put(EDITED, key);
    }
    s3.putBucketPolicy(b -> b.bucket(RULED).policy(POLICY));
    s3.createMultipartUpload(b -> b.bucket(OTHER).key("upload-1"));
    s3.createMultipartUpload(b -> b.bucket(OTHER).key("upload-2"));
    s3.putBucketVersioning(
        b ->
            b.bucket(WHOLE).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
    oldVersion = put(WHOLE, "versions");
    put(WHOLE, "versions");
    put(WHOLE, "versions");
    server.stop();
    var printed = new ByteArrayOutputStream();
    Digests.print(List.of(server.data()), new PrintStream(printed, true, StandardCharsets.UTF_8));
    assertTrue(printed.toString(StandardCharsets.UTF_8).contains("rows zone "), "keys of groups");
    try (var rows = new StoredRows(server.data())) {
      assertEquals(0, rows.unencrypted());
      rows.swap(rows.key(StoredRows.OBJECT, "swapped/1"), rows.key(StoredRows.OBJECT, "swapped/2"));
      var source = rows.key(StoredRows.OBJECT, "source");
      var copy = new String(source, StandardCharsets.ISO_8859_1).replace("source", "copied/1");
      rows.put(copy.getBytes(StandardCharsets.ISO_8859_1), rows.value(source));
      var elsewhere = rows.key(StoredRows.OBJECT, "whole").clone();
      System.arraycopy(
          rows.key(StoredRows.UPLOAD, "upload-1"), 1, elsewhere, 1, 16); // of the other bucket
      rows.put(elsewhere, rows.value(source));
      rows.swap(
          rows.firstExtent(rows.key(StoredRows.OBJECT, "first")),
          rows.firstExtent(rows.key(StoredRows.OBJECT, "second")));
      rows.edit(rows.key(StoredRows.OBJECT, "fact"), "text/plain", "text/xhtml");
      rows.swap(rows.key(StoredRows.OBJECT, "gone"), rows.key(StoredRows.OBJECT, "again"));
      rows.swap(
          rows.firstExtent(rows.key(StoredRows.OBJECT, "mixed/1")),
          rows.firstExtent(rows.key(StoredRows.OBJECT, "mixed/2")));
      rows.edit(rows.key(StoredRows.BUCKET, RULED), "\"Deny\"", "\"DenY\"");
      rows.swap(rows.key(StoredRows.UPLOAD, "upload-1"), rows.key(StoredRows.UPLOAD, "upload-2"));
      var newer = rows.key(StoredRows.VERSION, "versions");
      var older = newer.clone();
      // Versions of one millisecond are neighbours, and the copy must not replace one.
      while (rows.value(older) != null) {
        older[older.length - 1]++;
      }
      rows.put(older, rows.value(newer));
    }
    server.startAgain();
  }

  @AfterAll
  static void stop() throws Exception {
    s3.close();
    server.close();
  }

  private static String put(String bucket, String key) {
    return s3.putObject(
            b -> b.bucket(bucket).key(key).contentType("text/plain"),
            RequestBody.fromString(key + " of " + bucket))
        .versionId();
  }

  private static void refused(Executable call) {
    var refusal = assertThrows(S3Exception.class, call);
    assertEquals("InternalError", refusal.awsErrorDetails().errorCode());
  }

  private static void refusedObject(String bucket, String key) {
    refused(() -> s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)));
    assertEquals(
        500,
        assertThrows(S3Exception.class, () -> s3.headObject(b -> b.bucket(bucket).key(key)))
            .statusCode());
  }

  @Test
  void swappedRowsAreRejected() {
    refusedObject(EDITED, "swapped/1");
    refusedObject(EDITED, "swapped/2");
  }

  @Test
  void copiedRowIsRejected() {
    refusedObject(EDITED, "copied/1");
    refusedObject(OTHER, "whole");
  }

  @Test
  void swappedExtentsAreRejected() {
    refused(() -> s3.getObjectAsBytes(b -> b.bucket(EDITED).key("first")));
    refused(() -> s3.getObjectAsBytes(b -> b.bucket(EDITED).key("second")));
  }

  @Test
  void editedMetadataIsRejected() {
    refusedObject(EDITED, "fact");
  }

  @Test
  void rejectedObjectCanBeDeletedAndReplaced() {
    refused(
        () -> s3.deleteObject(b -> b.bucket(EDITED).key("gone").ifMatch("\"of-the-right-row\"")));
    for (var key : new String[] {"gone", "mixed/1"}) {
      s3.deleteObject(b -> b.bucket(EDITED).key(key));
      assertThrows(
          NoSuchKeyException.class, () -> s3.getObjectAsBytes(b -> b.bucket(EDITED).key(key)));
    }
    for (var key : new String[] {"again", "mixed/2"}) {
      put(EDITED, key);
      assertEquals(
          key + " of " + EDITED,
          s3.getObjectAsBytes(b -> b.bucket(EDITED).key(key)).asUtf8String());
    }
  }

  @Test
  void listingsRejectEditedRows() {
    refused(() -> s3.listObjectsV2(b -> b.bucket(EDITED)));
    refused(() -> s3.listObjectsV2(b -> b.bucket(EDITED).delimiter("/")));
    refused(() -> s3.listMultipartUploads(b -> b.bucket(OTHER)));
    refused(() -> s3.listObjectVersions(b -> b.bucket(WHOLE).prefix("versions")));
  }

  @Test
  void editedPolicyIsRejected() {
    refused(() -> s3.getBucketPolicy(b -> b.bucket(RULED)));
    refused(() -> s3.deleteObject(b -> b.bucket(RULED).key("whole")));
  }

  @Test
  void otherObjectsAreServed() {
    assertArrayEquals(
        "whole of whole-rows".getBytes(StandardCharsets.UTF_8),
        s3.getObjectAsBytes(b -> b.bucket(WHOLE).key("whole")).asByteArray());
    assertEquals(
        "versions of whole-rows",
        s3.getObjectAsBytes(b -> b.bucket(WHOLE).key("versions").versionId(oldVersion))
            .asUtf8String());
    assertEquals(2, s3.listObjectsV2(b -> b.bucket(WHOLE)).contents().size());
    assertEquals(1, s3.listObjectsV2(b -> b.bucket(EDITED).prefix("source")).contents().size());
  }

  @Test
  void damagedIndexIsNotHealthyAndItsObjectsAreListed() throws Exception {
    var status = new HealthPages(server.endpoint()).await(now -> now.blobs().lost() != null);
    assertEquals(Map.of("INDEX_DAMAGED", 1L), HealthPages.conditions(status));
    var checked = Coffer.run("check", "--data", server.data().toString());
    assertTrue(checked.contains(EDITED + "\tfact\tunknown\tdamaged\n"), checked);
    assertTrue(checked.contains(EDITED + "\tfirst\tnull\tdamaged\n"), checked);
    assertTrue(checked.contains("the row of bucket " + RULED + " is damaged"), checked);
    assertTrue(!checked.contains("\tsource\t") && checked.endsWith("exit 1"), checked);
  }

  @Test
  void tamperingIsReported() throws Exception {
    refusedObject(EDITED, "swapped/1");
    assertTrue(server.metric("coffer_index_refused_total") > 0);
    var audit = server.data().resolve("audit.log");
    long deadline = System.nanoTime() + 20_000_000_000L;
    while (!Files.readString(audit).contains("\"name\":\"swapped/1\"")) {
      assertTrue(System.nanoTime() < deadline, "the audit log says nothing");
      LockSupport.parkNanos(10_000_000);
    }
    assertTrue(Files.readString(audit).contains("IndexRowRefused"));
  }
}
