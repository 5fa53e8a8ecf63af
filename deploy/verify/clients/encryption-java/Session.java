import com.amazonaws.encryptionsdk.AwsCrypto;
import com.amazonaws.encryptionsdk.kmssdkv2.KmsMasterKeyProvider;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.cryptography.materialproviders.MaterialProviders;
import software.amazon.cryptography.materialproviders.model.CreateAwsKmsKeyringInput;
import software.amazon.cryptography.materialproviders.model.MaterialProvidersConfig;
import software.amazon.encryption.s3.S3EncryptionClient;
import software.amazon.encryption.s3.S3EncryptionClientException;

/** A session of the Amazon S3 Encryption Client and of the AWS Encryption SDK. */
final class Session {
  private static final String BUCKET = "encryption-java";

  public static void main(String[] arguments) throws IOException {
    if (System.getenv("AWS_ENDPOINT_URL") == null) {
      throw new IllegalStateException("sessions run only against a node of check-clients");
    }
    var kms = KmsClient.create();
    var s3 = S3Client.create();
    var key = kms.createKey().keyMetadata().arn();
    var other = kms.createKey().keyMetadata().arn();
    var content = new byte[6_000_000];
    new Random(1).nextBytes(content);
    s3.createBucket(request -> request.bucket(BUCKET));

    Steps.step("S3 Encryption Client: put and get", () -> putAndGet(key, s3, content));
    Steps.step("S3 Encryption Client: another key is refused", () -> otherKey(other));
    Steps.step("Encryption SDK: master key provider", () -> masterKeyProvider(key, other, content));
    Steps.step("Encryption SDK: KMS keyring", () -> keyring(key, kms, content));
    try (var encrypting = encrypting(key)) {
      Samples.roundTrips("S3 Encryption Client", encrypting, BUCKET);
    }
  }

  private static S3EncryptionClient encrypting(String key) {
    return S3EncryptionClient.builderV4().kmsKeyId(key).build();
  }

  private static void putAndGet(String key, S3Client plain, byte[] content) {
    try (var s3 = encrypting(key)) {
      s3.putObject(request -> request.bucket(BUCKET).key("a b/é"), RequestBody.fromBytes(content));
      var back = s3.getObjectAsBytes(request -> request.bucket(BUCKET).key("a b/é"));
      Steps.check(Arrays.equals(content, back.asByteArray()), back.response());
      var stored = plain.getObjectAsBytes(request -> request.bucket(BUCKET).key("a b/é"));
      Steps.check(!Arrays.equals(content, stored.asByteArray()), "plaintext");
    }
  }

  private static void otherKey(String other) {
    try (var s3 = encrypting(other)) {
      s3.getObjectAsBytes(request -> request.bucket(BUCKET).key("a b/é"));
      throw new AssertionError("decrypted");
    } catch (S3EncryptionClientException expected) {
      System.out.println(expected.getMessage());
    }
  }

  private static void masterKeyProvider(String key, String other, byte[] content) {
    var crypto = AwsCrypto.standard();
    var context = Map.of("purpose", "test");
    var sealed =
        crypto
            .encryptData(KmsMasterKeyProvider.builder().buildStrict(key, other), content, context)
            .getResult();
    var back = crypto.decryptData(KmsMasterKeyProvider.builder().buildStrict(other), sealed);
    Steps.check(Arrays.equals(content, back.getResult()), back.getEncryptionContext());
    Steps.check(
        "test".equals(back.getEncryptionContext().get("purpose")), back.getEncryptionContext());
  }

  private static void keyring(String key, KmsClient kms, byte[] content) {
    var materials =
        MaterialProviders.builder()
            .MaterialProvidersConfig(MaterialProvidersConfig.builder().build())
            .build();
    var keyring =
        materials.CreateAwsKmsKeyring(
            CreateAwsKmsKeyringInput.builder().kmsKeyId(key).kmsClient(kms).build());
    var crypto = AwsCrypto.standard();
    var sealed = crypto.encryptData(keyring, content).getResult();
    Steps.check(
        Arrays.equals(content, crypto.decryptData(keyring, sealed).getResult()), "other content");
  }
}
