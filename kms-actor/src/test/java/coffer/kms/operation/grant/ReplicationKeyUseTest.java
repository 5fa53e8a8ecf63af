package coffer.kms.operation.grant;

import static coffer.kms.operation.KmsFixture.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.envelope.SealedKey.Purpose;
import coffer.kms.grant.GrantConstraints;
import coffer.kms.operation.KmsFixture;
import coffer.policy.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The use of keys by the built-in role of replication. */
final class ReplicationKeyUseTest {
  private static final String ALLOWED = "allowed";
  private static final String DENIED = "AccessDeniedException";
  private static final String OTHER = "111111111111";

  private final KmsFixture kms = new KmsFixture();

  /** Opens a key, and returns the outcome as the audit log gets it. */
  private String read(String key, String account, String bucket) {
    var keys = kms.service.sealedKeys();
    var made =
        keys.create(Purpose.OBJECT_KEY, key, Map.of(), KmsFixture.ROOT)
            .toCompletableFuture()
            .join();
    var reader = Principal.replication(account, "arn:aws:s3:::" + bucket, Instant.EPOCH);
    boolean refused =
        keys.open(made.sealed(), reader)
            .handle((plain, failure) -> failure != null)
            .toCompletableFuture()
            .join();
    var call = kms.heard.getLast();
    assertEquals(
        "arn:aws:sts::" + account + ":assumed-role/coffer:replication/" + bucket,
        call.principal().arn());
    assertEquals(refused, call.error().isPresent());
    return call.error().orElse(ALLOWED);
  }

  private void decide(String key, String effect, String whom) {
    kms.allowOrDeny(
        key,
        "{'Effect':'%s','Action':'kms:Decrypt','Resource':'*','Principal':%s}"
            .formatted(effect, whom)
            .replace('\'', '"'));
  }

  @Test
  void defaultPoliciesAllowTheKeysOwnAccountOnly() {
    var managed = kms.service.forS3().managed(ACCOUNT).toCompletableFuture().join();
    for (var key : List.of(kms.key(), managed)) {
      assertEquals(ALLOWED, read(key, ACCOUNT, "photos"));
      assertEquals(DENIED, read(key, OTHER, "photos"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'*'",
        "{'AWS':'ID'}",
        "{'AWS':'arn:aws:iam::ID:role/coffer:replication'}",
        "{'AWS':'arn:aws:sts::ID:assumed-role/coffer:replication/photos'}",
        "'*','Condition':{'ArnLike':{'aws:PrincipalArn':'arn:aws:iam::*:role/coffer:replication'}}",
        "'*','Condition':{'ArnEquals':{'aws:SourceArn':'arn:aws:s3:::photos'}}",
        "'*','Condition':{'StringEquals':{'kms:ViaService':'s3.us-east-1.amazonaws.com'}}",
        "'*','Condition':{'Bool':{'aws:SecureTransport':'true'}}"
      })
  void keyPolicyCanAllowAndDenyIt(String whom) {
    var key = kms.key();
    decide(key, "Allow", whom.replace("ID", OTHER));
    assertEquals(ALLOWED, read(key, OTHER, "photos"));
    decide(key, "Deny", whom.replace("ID", ACCOUNT));
    assertEquals(DENIED, read(key, ACCOUNT, "photos"));
  }

  @Test
  void grantCanBeLimitedToOneBucket() {
    var key = kms.key();
    var role = "arn:aws:iam::" + OTHER + ":role/coffer:replication";
    var photos = new GrantConstraints(null, null, "arn:aws:s3:::photos");
    kms.call(
        new CreateGrant.Request(
            key, role, null, null, null, List.of("Decrypt"), photos, null, null, null));
    assertEquals(ALLOWED, read(key, OTHER, "photos"));
    assertEquals(DENIED, read(key, OTHER, "ledger"));
  }
}
