package coffer.clients;

import static java.util.Locale.ROOT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.AlgorithmSpec;
import software.amazon.awssdk.services.kms.model.AlreadyExistsException;
import software.amazon.awssdk.services.kms.model.DataKeySpec;
import software.amazon.awssdk.services.kms.model.DecryptRequest;
import software.amazon.awssdk.services.kms.model.DisabledException;
import software.amazon.awssdk.services.kms.model.EncryptionAlgorithmSpec;
import software.amazon.awssdk.services.kms.model.ExpirationModelType;
import software.amazon.awssdk.services.kms.model.InvalidCiphertextException;
import software.amazon.awssdk.services.kms.model.KeySpec;
import software.amazon.awssdk.services.kms.model.KeyState;
import software.amazon.awssdk.services.kms.model.KeyUsageType;
import software.amazon.awssdk.services.kms.model.KmsException;
import software.amazon.awssdk.services.kms.model.KmsInvalidSignatureException;
import software.amazon.awssdk.services.kms.model.KmsInvalidStateException;
import software.amazon.awssdk.services.kms.model.NotFoundException;
import software.amazon.awssdk.services.kms.model.OriginType;
import software.amazon.awssdk.services.kms.model.SigningAlgorithmSpec;
import software.amazon.awssdk.services.kms.model.WrappingKeySpec;

/** The key service over its own API, through the AWS SDK. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KeyServiceIT {
  private StartedServer server;
  private KmsClient kms;

  @BeforeAll
  void start() throws Exception {
    server = StartedServer.start();
    kms = server.kms();
  }

  @AfterAll
  void stop() throws IOException {
    kms.close();
    server.close();
  }

  @Test
  void keyStateTransitions() {
    var key = kms.createKey(b -> b.description("first")).keyMetadata();
    assertEquals(KeyState.ENABLED, key.keyState());
    kms.updateKeyDescription(b -> b.keyId(key.keyId()).description("second"));
    assertEquals("second", kms.describeKey(b -> b.keyId(key.arn())).keyMetadata().description());
    var sealed =
        kms.encrypt(b -> b.keyId(key.keyId()).plaintext(SdkBytes.fromUtf8String("secret")))
            .ciphertextBlob();
    kms.disableKey(b -> b.keyId(key.keyId()));
    assertThrows(DisabledException.class, () -> kms.decrypt(b -> b.ciphertextBlob(sealed)));
    kms.enableKey(b -> b.keyId(key.keyId()));
    assertEquals("secret", kms.decrypt(b -> b.ciphertextBlob(sealed)).plaintext().asUtf8String());
    kms.scheduleKeyDeletion(b -> b.keyId(key.keyId()).pendingWindowInDays(7));
    assertThrows(KmsInvalidStateException.class, () -> kms.decrypt(b -> b.ciphertextBlob(sealed)));
    kms.cancelKeyDeletion(b -> b.keyId(key.keyId()));
    assertEquals(
        KeyState.DISABLED, kms.describeKey(b -> b.keyId(key.keyId())).keyMetadata().keyState());
    assertTrue(
        kms.listKeysPaginator().keys().stream().anyMatch(k -> k.keyId().equals(key.keyId())));
  }

  @Test
  void encryptionContextMustMatch() {
    var key = kms.createKey().keyMetadata().keyId();
    var sealed =
        kms.encrypt(
                b ->
                    b.keyId(key)
                        .plaintext(SdkBytes.fromUtf8String("x"))
                        .encryptionContext(Map.of("a", "1", "b", "2")))
            .ciphertextBlob();
    assertEquals(
        "x",
        kms.decrypt(b -> b.ciphertextBlob(sealed).encryptionContext(Map.of("b", "2", "a", "1")))
            .plaintext()
            .asUtf8String());
    assertThrows(
        InvalidCiphertextException.class,
        () -> kms.decrypt(b -> b.ciphertextBlob(sealed).encryptionContext(Map.of("a", "1"))));
  }

  @Test
  void generatedDataKeysCanBeDecrypted() {
    var key = kms.createKey().keyMetadata().keyId();
    var data = kms.generateDataKey(b -> b.keyId(key).keySpec(DataKeySpec.AES_256));
    assertEquals(32, data.plaintext().asByteArray().length);
    assertArrayEquals(
        data.plaintext().asByteArray(),
        kms.decrypt(b -> b.ciphertextBlob(data.ciphertextBlob())).plaintext().asByteArray());
    assertFalse(
        kms.generateDataKeyWithoutPlaintext(b -> b.keyId(key).keySpec(DataKeySpec.AES_128))
                .ciphertextBlob()
                .asByteArray()
                .length
            == 0);
    assertEquals(64, kms.generateRandom(b -> b.numberOfBytes(64)).plaintext().asByteArray().length);
  }

  @Test
  void signaturesAreVerifiedByTheJdk() throws GeneralSecurityException {
    var key =
        kms.createKey(b -> b.keySpec(KeySpec.ECC_NIST_P256).keyUsage(KeyUsageType.SIGN_VERIFY))
            .keyMetadata()
            .keyId();
    var message = SdkBytes.fromUtf8String("signed");
    var signature =
        kms.sign(
                b ->
                    b.keyId(key)
                        .message(message)
                        .signingAlgorithm(SigningAlgorithmSpec.ECDSA_SHA_256))
            .signature();
    var publicKey = kms.getPublicKey(b -> b.keyId(key)).publicKey().asByteArray();
    var verifier = Signature.getInstance("SHA256withECDSA");
    verifier.initVerify(
        KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(publicKey)));
    verifier.update(message.asByteArray());
    assertTrue(verifier.verify(signature.asByteArray()));
    assertThrows(
        KmsInvalidSignatureException.class,
        () ->
            kms.verify(
                b ->
                    b.keyId(key)
                        .message(SdkBytes.fromUtf8String("other"))
                        .signature(signature)
                        .signingAlgorithm(SigningAlgorithmSpec.ECDSA_SHA_256)));
  }

  private static byte[] encryptedFor(SdkBytes publicKey, String plaintext)
      throws GeneralSecurityException {
    var cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA")
            .generatePublic(new X509EncodedKeySpec(publicKey.asByteArray())),
        new OAEPParameterSpec(
            "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
    return cipher.doFinal(plaintext.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void clientsEncryptWithRsaPublicKey() throws GeneralSecurityException {
    var key =
        kms.createKey(b -> b.keySpec(KeySpec.RSA_2048).keyUsage(KeyUsageType.ENCRYPT_DECRYPT))
            .keyMetadata()
            .keyId();
    var algorithm = EncryptionAlgorithmSpec.RSAES_OAEP_SHA_256;
    var blob = encryptedFor(kms.getPublicKey(b -> b.keyId(key)).publicKey(), "by the client");
    UnaryOperator<DecryptRequest.Builder> decryption =
        b -> b.keyId(key).encryptionAlgorithm(algorithm);
    assertEquals(
        "by the client",
        kms.decrypt(b -> decryption.apply(b).ciphertextBlob(SdkBytes.fromByteArray(blob)))
            .plaintext()
            .asUtf8String());
    var byService =
        kms.encrypt(
            b ->
                b.keyId(key)
                    .encryptionAlgorithm(algorithm)
                    .plaintext(SdkBytes.fromByteArray(new byte[190])));
    assertEquals(
        190,
        kms.decrypt(b -> decryption.apply(b).ciphertextBlob(byService.ciphertextBlob()))
            .plaintext()
            .asByteArray()
            .length);
    refused(
        "ValidationException",
        () ->
            kms.encrypt(
                b ->
                    b.keyId(key)
                        .encryptionAlgorithm(algorithm)
                        .plaintext(SdkBytes.fromByteArray(new byte[191]))));
    refused(
        "InvalidKeyUsageException",
        () -> kms.encrypt(b -> b.keyId(key).plaintext(SdkBytes.fromUtf8String("x"))));
    blob[7] ^= 1;
    refused(
        "InvalidCiphertextException",
        () -> kms.decrypt(b -> decryption.apply(b).ciphertextBlob(SdkBytes.fromByteArray(blob))));
  }

  private void refused(String code, Executable call) {
    var refusal = assertThrows(KmsException.class, call);
    assertEquals(code, refusal.awsErrorDetails().errorCode(), refusal.getMessage());
    assertEquals(400, refusal.statusCode());
  }

  private void importInto(String key, String material) throws GeneralSecurityException {
    var given =
        kms.getParametersForImport(
            b ->
                b.keyId(key)
                    .wrappingAlgorithm(AlgorithmSpec.RSAES_OAEP_SHA_256)
                    .wrappingKeySpec(WrappingKeySpec.RSA_2048));
    var encrypted = SdkBytes.fromByteArray(encryptedFor(given.publicKey(), material));
    kms.importKeyMaterial(
        b ->
            b.keyId(key)
                .importToken(given.importToken())
                .encryptedKeyMaterial(encrypted)
                .expirationModel(ExpirationModelType.KEY_MATERIAL_DOES_NOT_EXPIRE));
  }

  @Test
  void importedKeyMaterialCanBeDeletedAndComesBack() throws GeneralSecurityException {
    var key = kms.createKey(b -> b.origin(OriginType.EXTERNAL)).keyMetadata().keyId();
    var plaintext = SdkBytes.fromUtf8String("secret");
    var material = "material of 32 bytes, of a user.";
    assertThrows(
        KmsInvalidStateException.class, () -> kms.encrypt(b -> b.keyId(key).plaintext(plaintext)));
    refused("IncorrectKeyMaterialException", () -> importInto(key, material.substring(1)));
    importInto(key, material);
    var blob = kms.encrypt(b -> b.keyId(key).plaintext(plaintext)).ciphertextBlob();
    kms.deleteImportedKeyMaterial(b -> b.keyId(key));
    assertEquals(
        KeyState.PENDING_IMPORT, kms.describeKey(b -> b.keyId(key)).keyMetadata().keyState());
    assertThrows(KmsInvalidStateException.class, () -> kms.decrypt(b -> b.ciphertextBlob(blob)));
    refused("IncorrectKeyMaterialException", () -> importInto(key, material.toUpperCase(ROOT)));
    importInto(key, material);
    assertEquals("secret", kms.decrypt(b -> b.ciphertextBlob(blob)).plaintext().asUtf8String());
    var other = kms.createKey().keyMetadata().keyId();
    refused("UnsupportedOperationException", () -> importInto(other, material));
  }

  @Test
  void reEncryptChangesKey() {
    var from = kms.createKey().keyMetadata().keyId();
    var to = kms.createKey().keyMetadata();
    var sealed =
        kms.encrypt(b -> b.keyId(from).plaintext(SdkBytes.fromUtf8String("moved")))
            .ciphertextBlob();
    var moved =
        kms.reEncrypt(b -> b.ciphertextBlob(sealed).destinationKeyId(to.keyId())).ciphertextBlob();
    var opened = kms.decrypt(b -> b.ciphertextBlob(moved));
    assertEquals("moved", opened.plaintext().asUtf8String());
    assertEquals(to.arn(), opened.keyId());
  }

  @Test
  void aliasesCanBeUpdated() {
    var one = kms.createKey().keyMetadata().keyId();
    var two = kms.createKey().keyMetadata().keyId();
    kms.createAlias(b -> b.aliasName("alias/it").targetKeyId(one));
    assertThrows(
        AlreadyExistsException.class,
        () -> kms.createAlias(b -> b.aliasName("alias/it").targetKeyId(two)));
    assertEquals(one, kms.describeKey(b -> b.keyId("alias/it")).keyMetadata().keyId());
    kms.updateAlias(b -> b.aliasName("alias/it").targetKeyId(two));
    assertEquals(two, kms.describeKey(b -> b.keyId("alias/it")).keyMetadata().keyId());
    assertTrue(
        kms.listAliasesPaginator().aliases().stream()
            .anyMatch(a -> a.aliasName().equals("alias/it")));
    kms.deleteAlias(b -> b.aliasName("alias/it"));
    assertThrows(NotFoundException.class, () -> kms.describeKey(b -> b.keyId("alias/it")));
  }

  @Test
  void rotationIsConfiguredAndListed() {
    var key = kms.createKey().keyMetadata().keyId();
    kms.enableKeyRotation(b -> b.keyId(key).rotationPeriodInDays(180));
    var status = kms.getKeyRotationStatus(b -> b.keyId(key));
    assertTrue(status.keyRotationEnabled());
    assertEquals(180, status.rotationPeriodInDays());
    kms.disableKeyRotation(b -> b.keyId(key));
    assertFalse(kms.getKeyRotationStatus(b -> b.keyId(key)).keyRotationEnabled());
    var sealed =
        kms.encrypt(b -> b.keyId(key).plaintext(SdkBytes.fromUtf8String("old"))).ciphertextBlob();
    kms.rotateKeyOnDemand(b -> b.keyId(key));
    assertEquals("old", kms.decrypt(b -> b.ciphertextBlob(sealed)).plaintext().asUtf8String());
  }

  @Test
  void keyPoliciesAreStored() {
    var key = kms.createKey().keyMetadata().keyId();
    assertTrue(
        kms.getKeyPolicy(b -> b.keyId(key).policyName("default")).policy().contains("kms:*"));
    assertEquals("default", kms.listKeyPolicies(b -> b.keyId(key)).policyNames().getFirst());
    assertEquals(
        "MalformedPolicyDocumentException",
        assertThrows(
                KmsException.class,
                () -> kms.putKeyPolicy(b -> b.keyId(key).policyName("default").policy("{")))
            .awsErrorDetails()
            .errorCode());
  }

  @Test
  void keyRingSurvivesKill() throws Exception {
    var key = kms.createKey(b -> b.description("kept")).keyMetadata().keyId();
    var sealed =
        kms.encrypt(b -> b.keyId(key).plaintext(SdkBytes.fromUtf8String("kept"))).ciphertextBlob();
    server.killAndRestartEmbedded();
    assertEquals("kept", kms.decrypt(b -> b.ciphertextBlob(sealed)).plaintext().asUtf8String());
  }

  @Test
  void newStoreWithoutS3HasNothingToConvert(@TempDir Path folder) throws Exception {
    var config = Files.writeString(folder.resolve("kms.conf"), "s3 = false");
    try (var service = StartedServer.embedded("--config", config.toString())) {
      var status = new HealthPages(service.endpoint()).await(seen -> seen.conversion().done());
      assertEquals(List.of(), status.nodes().getFirst().activities());
    }
  }
}
