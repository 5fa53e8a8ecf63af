package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.rekey.RekeyEvent;
import coffer.node.rekey.RekeyRoutes;
import coffer.node.runtime.LiveFolder;
import coffer.store.text.XmlElement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** The commands that close a leak, as an operator runs them on a standalone node. */
@Tag("slow")
final class RekeyIT {
  private static final String BUCKET = "papers";
  private static final String TEXT = "text";
  private static final RequestBody BODY = RequestBody.fromString(TEXT);
  private static final int MANY = 150;

  private StartedServer server;
  private S3Client s3;
  private KmsClient kms;

  @Test
  void leaksAreClosedAndNothingIsLost() throws Exception {
    try (var started = StartedServer.embedded();
        var s3Client = started.s3();
        var kmsClient = started.kms()) {
      server = started;
      s3 = s3Client;
      kms = kmsClient;
      s3.createBucket(b -> b.bucket(BUCKET).objectLockEnabledForBucket(true));
      objectsMoveOnlyToAKeyWithTheSameReaders();
      directoryBucketKeepsItsKeyWhileObjectsAreRenamed();
      statusCountsWhatAScheduledDeletionWouldLose();
      versionInComplianceModeKeepsItsKey();
      rekeySurvivesAKillAndWaitsForImportedMaterial();
    }
  }

  private void objectsMoveOnlyToAKeyWithTheSameReaders() {
    var old = newKey();
    var next = newKey();
    DirectoryBuckets.encryptTwice(s3, BUCKET, old);
    var locked = s3.putObject(b -> b.bucket(BUCKET).key("a").objectLockLegalHoldStatus("ON"), BODY);
    put("a", old);
    var upload = s3.createMultipartUpload(b -> b.bucket(BUCKET).key("open")).uploadId();
    var part =
        s3.uploadPart(b -> b.bucket(BUCKET).key("open").uploadId(upload).partNumber(1), BODY);
    String[] move = {"retire-key", old, "--to", next};

    var alice =
        iam("CreateUser", Map.of("UserName", "alice"))
            .child("User")
            .orElseThrow()
            .childText("Arn")
            .orElseThrow();
    var denial =
        "{'Version':'2012-10-17','Statement':{'Effect':'Deny','Action':'kms:*','Resource':'%s'}}"
            .formatted(old)
            .replace('\'', '"');
    iam("PutUserPolicy", Map.of("UserName", "alice", "PolicyName", "p", "PolicyDocument", denial));
    assertHas(coffer(move), "differently for kms:Decrypt: see " + alice, "exit 1");
    iam("DeleteUserPolicy", Map.of("UserName", "alice", "PolicyName", "p"));
    var grant =
        kms.createGrant(
            b -> b.keyId(next).granteePrincipal(alice).operationsWithStrings("Decrypt"));
    assertHas(coffer(move), "the grants of the keys differ", "exit 1");
    kms.revokeGrant(b -> b.keyId(next).grantId(grant.grantId()));
    kms.disableKey(b -> b.keyId(old));
    assertHas(coffer(move), "would make unreadable objects readable", "exit 1");
    kms.enableKey(b -> b.keyId(old));
    assertHas(coffer("retire-key", "alias/none"), "cannot be found", "exit 1");
    assertHas(
        coffer("retire-key", old, "--to", next, "--dry-run"),
        "2 versions, 1 open upload",
        "its default key",
        "exit 1");
    assertEquals(List.of(), kms.listKeyRotations(b -> b.keyId(old)).rotations());

    assertHas(coffer(move), "exit 0");
    assertFalse(kms.describeKey(b -> b.keyId(old)).keyMetadata().enabled());
    assertHas(coffer("key-dependents", old), "exit 0");
    var moved =
        s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("a").versionId(locked.versionId()))
            .response();
    assertEquals(
        List.of(next, locked.eTag(), "aws:kms:dsse"),
        List.of(moved.ssekmsKeyId(), moved.eTag(), moved.serverSideEncryptionAsString()));
    var listed = CompletedPart.builder().partNumber(1).eTag(part.eTag()).build();
    s3.completeMultipartUpload(
        b ->
            b.bucket(BUCKET)
                .key("open")
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(listed)));
    assertReadable(BUCKET, "open");

    assertHas(coffer("retire-key", old, "--to", next, "--dry-run"), "exit 0");
    assertHas(coffer(move), "exit 0");
    kms.enableKey(b -> b.keyId(old));
    put("late", old);
    kms.disableKey(b -> b.keyId(old));
    assertHas(coffer(move), "would make unreadable objects readable", "exit 1");
  }

  private void directoryBucketKeepsItsKeyWhileObjectsAreRenamed() {
    var key = newKey();
    var zonal = DirectoryBuckets.create(s3, "zonal");
    DirectoryBuckets.encryptWithKms(s3, zonal, key);
    s3.putObject(b -> b.bucket(zonal).key("z"), BODY);
    assertHas(
        coffer("retire-key", key, "--to", newKey(), "--dry-run"),
        "a directory bucket cannot change its key");
    var names = new ArrayList<>(List.of("z"));
    var events = new ArrayList<RekeyEvent>();
    try (var admin = AdminCalls.port(server, AdminCalls.ROOT)) {
      admin.follow(
          RekeyRoutes.RETIRE,
          new RekeyRoutes.Retire(key, null, false),
          event -> {
            events.add(event);
            var earlier = "a" + names.getLast();
            s3.renameObject(b -> b.bucket(zonal).key(earlier).renameSource(names.getLast()));
            names.add(earlier);
          });
    }
    assertHas(events.toString(), "re-encrypted 1 of 1", "event=COMPLETE");
    assertReadable(zonal, names.getLast());
  }

  private void statusCountsWhatAScheduledDeletionWouldLose() throws InterruptedException {
    var key = newKey();
    put("doomed", key);
    kms.scheduleKeyDeletion(b -> b.keyId(key));
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!coffer("status").contains("1 KMS key will make 1 version or upload unreadable")) {
      assertTrue(System.nanoTime() - deadline < 0, () -> coffer("status"));
      Thread.sleep(500);
    }
  }

  private void versionInComplianceModeKeepsItsKey() throws Exception {
    var key = newKey();
    var imported = kms.createKey(b -> b.origin("EXTERNAL")).keyMetadata().arn();
    importMaterial(imported, 3);
    put("record", key);
    s3.putObjectRetention(
        b ->
            b.bucket(BUCKET)
                .key("record")
                .retention(
                    r ->
                        r.mode("COMPLIANCE")
                            .retainUntilDate(Instant.now().plus(Duration.ofDays(1)))));
    assertHas(
        assertThrows(
                RuntimeException.class,
                () ->
                    s3.updateObjectEncryption(
                        b ->
                            b.bucket(BUCKET)
                                .key("record")
                                .objectEncryption(e -> e.ssekms(k -> k.kmsKeyArn(imported)))))
            .toString(),
        "protected by S3 Object Lock");
    assertHas(coffer("retire-key", key, "--to", imported), "its material is imported", "exit 1");
    kms.deleteImportedKeyMaterial(b -> b.keyId(imported));
    assertHas(
        assertThrows(RuntimeException.class, () -> kms.scheduleKeyDeletion(b -> b.keyId(key)))
            .toString(),
        "locked in compliance mode");

    var next = newKey();
    assertHas(coffer("retire-key", key, "--to", next), "exit 0");
    kms.scheduleKeyDeletion(b -> b.keyId(key));
    assertHas(
        assertThrows(RuntimeException.class, () -> kms.scheduleKeyDeletion(b -> b.keyId(next)))
            .toString(),
        "locked in compliance mode");
    assertReadable(BUCKET, "record");
  }

  private void rekeySurvivesAKillAndWaitsForImportedMaterial() throws Exception {
    var imported = kms.createKey(b -> b.origin("EXTERNAL")).keyMetadata().arn();
    importMaterial(imported, 1);
    put("imported", imported);
    put("managed", "alias/aws/s3");
    s3.createBucket(b -> b.bucket("plain"));
    s3.putObject(b -> b.bucket("plain").key("empty"), RequestBody.empty());
    s3.putObject(b -> b.bucket("plain").key("large"), RequestBody.fromBytes(new byte[1 << 20]));
    IntStream.range(0, MANY).forEach(n -> s3.putObject(b -> b.bucket("plain").key("n" + n), BODY));
    var signing =
        kms.createKey(b -> b.keySpec("ECC_NIST_P256").keyUsage("SIGN_VERIFY")).keyMetadata().arn();
    var mac =
        kms.createKey(b -> b.keySpec("HMAC_256").keyUsage("GENERATE_VERIFY_MAC"))
            .keyMetadata()
            .arn();
    var accessKey = AdminCalls.keys(iam("CreateAccessKey", Map.of("UserName", "alice"))).id();
    iam(
        "CreateTarget",
        Map.of(
            "Kind",
            "webhook",
            "Name",
            "hook",
            "Endpoint",
            server.endpoint().toString(),
            "AllowHttp",
            "true",
            "Authentication",
            "token",
            "Secret",
            "a-token-of-the-test"));
    var oldBlobs = blobFiles();
    assertEquals(1, oldBlobs.size());
    assertHas(coffer("rekey"), "run coffer root-key rotate first", "exit 1");
    server.stop();
    assertHas(coffer("root-key", "rotate"), "exit 0");

    server.startAgainAsProcess();
    var node = ProcessHandle.of(server.pid()).orElseThrow();
    try (var admin = AdminCalls.socket(server)) {
      Consumer<RekeyEvent> killAtWork =
          event -> {
            if (event.event() == RekeyEvent.Kind.PROGRESS) {
              node.destroyForcibly();
            }
          };
      assertThrows(
          AdminException.class,
          () -> admin.follow(RekeyRoutes.REKEY, new RekeyRoutes.Rekey(false), killAtWork));
    }
    server.killAndRestartEmbedded();
    assertHas(coffer("rekey", "--dry-run"), "nothing was changed", "exit 1");
    assertHas(
        coffer("rekey"),
        "continuing the run",
        accessKey,
        signing,
        mac,
        "secret of the target webhook/hook",
        imported + " has imported material",
        "exit 1");

    var beforeRewrap = blobFiles();
    var fresh = newKey();
    s3.updateObjectEncryption(
        b ->
            b.bucket("plain")
                .key("large")
                .objectEncryption(e -> e.ssekms(k -> k.kmsKeyArn(fresh))));
    assertFalse(
        beforeRewrap.containsAll(blobFiles()), "a rewrap has kept its data key during a run");

    importMaterial(imported, 2);
    kms.rotateKeyOnDemand(b -> b.keyId(imported));
    assertHas(
        Coffer.launch("rekey", "--data", server.data().toString()),
        "re-encrypted 1 of 1",
        "obstacle: replace access key " + accessKey,
        "exit 1");
    assertHas(coffer("rekey", "--dry-run"), "still work", "exit 1");
    iam("CreateAccessKey", Map.of("UserName", "alice"));
    iam(
        "UpdateAccessKey",
        Map.of("UserName", "alice", "AccessKeyId", accessKey, "Status", "Inactive"));
    assertHas(coffer("rekey", "--dry-run"), "delete the inactive access key", "exit 0");
    assertTrue(Collections.disjoint(oldBlobs, blobFiles()));
    List.of("a", "open", "imported", "managed").forEach(key -> assertReadable(BUCKET, key));
    IntStream.range(0, MANY).forEach(n -> assertReadable("plain", "n" + n));
    assertHas(
        assertThrows(RuntimeException.class, () -> assertReadable(BUCKET, "doomed")).toString(),
        "pending deletion");
  }

  @Test
  void keyServiceGetsNewCredentialsAndANewAuthority(@TempDir Path folder) throws IOException {
    var data = folder.resolve("data");
    var config = Files.writeString(folder.resolve("coffer.conf"), "s3 = false");
    var options =
        List.of("--data", data.toString(), "--port", "0", "--tls", "--config", config.toString());
    new EmbeddedNode(options, Map.of(), Clock.systemUTC()).stop();
    assertHas(Coffer.run("root-key", "rotate", "--data", data.toString()), "exit 0");
    var leaked = new HashMap<Path, String>();
    for (var name : List.of("root-credentials", "tls/ca.pem", "tls/ca.key", "tls/endpoint.key")) {
      leaked.put(
          data.resolve(name), Files.readString(data.resolve(name), StandardCharsets.ISO_8859_1));
    }
    var node = new EmbeddedNode(options, Map.of(), Clock.systemUTC());
    try {
      assertHas(
          Coffer.run("rekey", "--data", data.toString()),
          "give clients the new tls/ca.pem",
          "exit 0");
    } finally {
      node.stop();
    }
    for (var file : leaked.entrySet()) {
      assertFalse(
          Files.readString(file.getKey(), StandardCharsets.ISO_8859_1).contains(file.getValue()),
          file.getKey()::toString);
    }
  }

  private void importMaterial(String key, int seed) throws Exception {
    var parameters =
        kms.getParametersForImport(
            b -> b.keyId(key).wrappingAlgorithm("RSAES_OAEP_SHA_1").wrappingKeySpec("RSA_2048"));
    var cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA")
            .generatePublic(new X509EncodedKeySpec(parameters.publicKey().asByteArray())));
    var material = new byte[32];
    new SplittableRandom(seed).nextBytes(material);
    var wrapped = SdkBytes.fromByteArray(cipher.doFinal(material));
    kms.importKeyMaterial(
        b ->
            b.keyId(key)
                .importToken(parameters.importToken())
                .encryptedKeyMaterial(wrapped)
                .importType("NEW_KEY_MATERIAL")
                .expirationModel("KEY_MATERIAL_DOES_NOT_EXPIRE"));
  }

  private List<Path> blobFiles() throws IOException {
    try (var files = LiveFolder.walk(server.data().resolve("chunks/blobs"))) {
      return files.filter(file -> file.toString().endsWith(".blob")).toList();
    }
  }

  private String newKey() {
    return kms.createKey().keyMetadata().arn();
  }

  private void put(String name, String key) {
    s3.putObject(
        b ->
            b.bucket(BUCKET)
                .key(name)
                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                .ssekmsKeyId(key),
        BODY);
  }

  private void assertReadable(String bucket, String key) {
    assertEquals(TEXT, s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asUtf8String());
  }

  private XmlElement iam(String action, Map<String, String> parameters) {
    try (var client = AdminCalls.signed(server, AdminCalls.ROOT)) {
      return client.query("iam", action, parameters);
    }
  }

  private String coffer(String... words) {
    return Coffer.run(
        Stream.concat(Stream.of(words), Stream.of("--data", server.data().toString()))
            .toArray(String[]::new));
  }

  private static void assertHas(String output, String... parts) {
    for (var part : parts) {
      assertTrue(output.contains(part), () -> "no \"" + part + "\" in:\n" + output);
    }
  }
}
