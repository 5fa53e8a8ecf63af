package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.RemoteFailure;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** The search for what still needs a KMS key, as an operator runs it. */
final class KeyDependentsIT {
  private static final RequestBody BODY = RequestBody.fromString("x");

  @Test
  void findsWhatListingsHide(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.embeddedWithGuest(folder);
        var s3 = server.s3();
        var kms = server.kms()) {
      var operator = PythonScript.clientOf(server.endpoint());
      var key = kms.createKey().keyMetadata().arn();
      kms.createAlias(alias -> alias.aliasName("alias/old").targetKeyId(key));
      // More than one answer covers.
      IntStream.range(10, 43).forEach(number -> s3.createBucket(b -> b.bucket("empty" + number)));
      s3.createBucket(b -> b.bucket("kept"));
      s3.putBucketVersioning(
          b ->
              b.bucket("kept")
                  .versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
      var twice = ServerSideEncryption.AWS_KMS_DSSE;
      var version =
          s3.putObject(
                  b -> b.bucket("kept").key("a\tb").serverSideEncryption(twice).ssekmsKeyId(key),
                  BODY)
              .versionId();
      s3.deleteObject(b -> b.bucket("kept").key("a\tb"));
      s3.putObject(b -> b.bucket("kept").key("plain"), BODY);
      var zonal = DirectoryBuckets.create(s3, "zonal");
      DirectoryBuckets.encryptWithKms(s3, zonal, key);
      s3.putObject(b -> b.bucket(zonal).key("c"), BODY);
      var upload = s3.createMultipartUpload(b -> b.bucket(zonal).key("d")).uploadId();

      assertEquals(
          List.of(
              "object\t000000000000\tkept\ta%09b\t" + version,
              "default\t000000000000\t" + zonal + "\t\t",
              "upload\t000000000000\t" + zonal + "\td\t" + upload,
              "object\t000000000000\t" + zonal + "\tc\tnull",
              "coffer: " + key + " is still needed. Dependents: 4; objects and uploads examined: 4",
              "exit 1"),
          Coffer.launch(operator, "key-dependents", "alias/old").lines().toList());

      var unused = kms.createKey().keyMetadata().arn();
      var none = Coffer.launch(operator, "key-dependents", unused);
      assertTrue(none.startsWith("coffer: nothing in any bucket") && none.endsWith("exit 0"), none);

      var guest = new HashMap<>(operator);
      guest.put("AWS_ACCESS_KEY_ID", "AKIDGUEST");
      assertEquals("AccessDenied", refusal(guest, Map.of("KeyId", key)));
      assertEquals("NoSuchEntity", refusal(operator, Map.of("KeyId", "alias/olt")));
      for (var marker : List.of("?", "e30", "bnVsbA")) {
        assertEquals("InvalidInput", refusal(operator, Map.of("KeyId", key, "Marker", marker)));
      }
    }
  }

  private static String refusal(Map<String, String> caller, Map<String, String> parameters) {
    try (var client = SignedClient.of(S3Access.of(caller))) {
      return assertThrows(
              RemoteFailure.class, () -> client.query("iam", "ListKeyDependents", parameters))
          .code();
    }
  }
}
