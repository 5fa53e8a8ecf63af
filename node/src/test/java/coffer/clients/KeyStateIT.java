package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.StatusPage;
import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Keys that are rotated, disabled and deleted under a standalone node with a mirror. */
final class KeyStateIT {
  private static final String TEXT = "text";

  @TempDir private static Path folder;
  private static StartedServer server;
  private static S3Client s3;
  private static KmsClient kms;

  @BeforeAll
  static void start() throws Exception {
    var drive = Files.createDirectories(folder.resolve("store/drive"));
    server = StartedServer.embeddedIn(folder.resolve("store/data"), "--drive=" + drive);
    s3 = server.s3();
    kms = server.kms();
  }

  @AfterAll
  static void stop() throws IOException {
    s3.close();
    kms.close();
    server.close();
  }

  private static void put(String bucket, String key) {
    s3.putObject(
        put ->
            put.bucket(bucket)
                .key("k")
                .serverSideEncryption("aws:kms")
                .ssekmsKeyId(key)
                .bucketKeyEnabled(true),
        RequestBody.fromString(TEXT));
  }

  private static String get(String bucket) {
    return s3.getObjectAsBytes(get -> get.bucket(bucket).key("k")).asUtf8String();
  }

  private static String coffer(String words) {
    return Coffer.run((words + " --data " + server.data()).split(" "));
  }

  private static String material(String key) {
    return kms.describeKey(describe -> describe.keyId(key)).keyMetadata().currentKeyMaterialId();
  }

  /** The files of the node and its mirror that match. The search begins again if one disappears. */
  private static List<Path> filesWith(String regex) throws IOException {
    var pattern = Pattern.compile(regex);
    var found = new ArrayList<Path>();
    var decrypted = new DecryptedFiles(server.data());
    try (var files = LiveFolder.walk(folder.resolve("store"))) {
      // Closing any descriptor of a lock file would release the lock of the embedded node.
      for (var file :
          files
              .filter(Files::isRegularFile)
              .filter(each -> !each.toString().matches("(?i).*lock"))
              .toList()) {
        if (pattern.matcher(decrypted.text(file)).find()) {
          found.add(file);
        }
      }
    } catch (NoSuchFileException | UncheckedIOException deleted) {
      return filesWith(regex);
    }
    return found;
  }

  @Test
  void bucketKeyFollowsARotationAtOnce() throws IOException {
    var key = kms.createKey().keyMetadata().arn();
    s3.createBucket(create -> create.bucket("rotated"));
    put("rotated", key);
    kms.rotateKeyOnDemand(rotate -> rotate.keyId(key));
    var sealedByNew = key + material(key).replaceAll("..", "\\\\x$0");
    assertEquals(List.of(), filesWith(sealedByNew));
    put("rotated", key);
    assertNotEquals(List.of(), filesWith(sealedByNew));
  }

  @Test
  void uploadDoesNotCompleteUnderADisabledKey() {
    var key = kms.createKey().keyMetadata().arn();
    s3.createBucket(create -> create.bucket("parts"));
    var upload =
        s3.createMultipartUpload(
                create ->
                    create
                        .bucket("parts")
                        .key("k")
                        .serverSideEncryption("aws:kms")
                        .ssekmsKeyId(key))
            .uploadId();
    var etag =
        s3.uploadPart(
                part -> part.bucket("parts").key("k").uploadId(upload).partNumber(1),
                RequestBody.fromString(TEXT))
            .eTag();
    var part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    Runnable complete =
        () ->
            s3.completeMultipartUpload(
                call ->
                    call.bucket("parts")
                        .key("k")
                        .uploadId(upload)
                        .multipartUpload(all -> all.parts(part)));

    kms.disableKey(disable -> disable.keyId(key));
    assertEquals(
        "KMS.DisabledException",
        assertThrows(S3Exception.class, complete::run).awsErrorDetails().errorCode());
    kms.enableKey(enable -> enable.keyId(key));
    complete.run();
    assertEquals(TEXT, get("parts"));
  }

  @Test
  void restoreDoesNotMakeAnObjectUnreadable() {
    var old = kms.createKey().keyMetadata().arn();
    s3.createBucket(create -> create.bucket("moved"));
    put("moved", old);
    assertTrue(coffer("backup --to " + folder.resolve("backup")).endsWith("exit 0"));
    put("moved", kms.createKey().keyMetadata().arn());
    kms.disableKey(disable -> disable.keyId(old));

    var restore = "restore --bucket moved --overwrite --from " + folder.resolve("backup");
    var refused = coffer(restore);
    assertTrue(refused.contains("not enabled: moved/k") && refused.endsWith("exit 1"), refused);
    assertEquals(TEXT, get("moved"));

    s3.deleteObject(delete -> delete.bucket("moved").key("k"));
    var warned = coffer(restore);
    assertTrue(warned.contains("state Disabled") && warned.endsWith("exit 0"), warned);
    kms.enableKey(enable -> enable.keyId(old));
    assertEquals(TEXT, get("moved"));
  }

  @Test
  void deletedMaterialLeavesEveryFileAndCheckNamesItsObjects() throws Exception {
    var key = importedKey();
    s3.createBucket(create -> create.bucket("erased"));
    put("erased", key);
    // This also brings the key into the tables of the node and its mirror.
    assertTrue(coffer("check --deep").endsWith("exit 0"));
    var secret = material(key) + "\",\"sealed\":\"[^\"]";
    var copies = filesWith(secret);
    assertTrue(copies.size() >= 4, copies::toString);
    var checkpoint =
        Files.createDirectories(server.data().resolve("index/region/transfer")).resolve("held");
    Files.createLink(checkpoint, copies.getFirst());

    kms.deleteImportedKeyMaterial(delete -> delete.keyId(key));
    var waiting =
        JoinedNodes.await(
            server, status -> StatusPage.text(status).contains("waits for a replica"));
    assertFalse(waiting.erasure().done());
    server.restart();
    var done = JoinedNodes.await(server, status -> status.erasure().done());

    assertEquals(List.of(), filesWith(secret));
    assertFalse(StatusPage.text(done).contains("ERASURE_PENDING"));
    var check = coffer("check --deep");
    assertTrue(check.contains("erased\tk\tnull\tkey-deleted"), check);
    assertTrue(check.contains("0 unreadable from damage, 1 whose KMS key is deleted"), check);
    assertTrue(check.endsWith("exit 1") && !check.contains("mirror"), check);
  }

  private static String importedKey() throws GeneralSecurityException {
    var key = kms.createKey(create -> create.origin("EXTERNAL")).keyMetadata().arn();
    var given =
        kms.getParametersForImport(
            get ->
                get.keyId(key).wrappingAlgorithm("RSAES_OAEP_SHA_1").wrappingKeySpec("RSA_2048"));
    var cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA")
            .generatePublic(new X509EncodedKeySpec(given.publicKey().asByteArray())));
    var material = SdkBytes.fromByteArray(cipher.doFinal(new byte[32]));
    kms.importKeyMaterial(
        call ->
            call.keyId(key)
                .importToken(given.importToken())
                .encryptedKeyMaterial(material)
                .expirationModel("KEY_MATERIAL_DOES_NOT_EXPIRE"));
    return key;
  }
}
