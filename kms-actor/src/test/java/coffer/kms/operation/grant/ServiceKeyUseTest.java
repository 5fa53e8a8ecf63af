package coffer.kms.operation.grant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.grant.GrantConstraints;
import coffer.kms.operation.KmsFixture;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The use of keys by the services that deliver logs and reports. */
final class ServiceKeyUseTest {
  private static final String ALLOWED = "allowed";
  private static final String WITHHELD = "kms:GenerateDataKey on this resource because";
  private static final String SERVICE = "s3.amazonaws.com";
  private static final String SOURCE = "arn:aws:s3:::source";

  private final KmsFixture kms = new KmsFixture();

  private String use(String key, Principal caller) {
    return kms.service
        .forS3()
        .usable(key, caller, Set.of("kms:GenerateDataKey"), Map.of())
        .handle(
            (arn, failure) ->
                failure == null
                    ? ALLOWED
                    : String.valueOf(StageFailure.cause(failure).getMessage()))
        .toCompletableFuture()
        .join();
  }

  private String byInventory(String key, String source) {
    return use(
        key, Principal.awsService(SERVICE, "000000000000", source, "111111111111", Instant.EPOCH));
  }

  @Test
  void serviceUsesOnlyKeysWhosePolicyNamesIt() {
    assertTrue(byInventory(kms.key(), SOURCE).contains("no resource-based policy allows"));
    var key =
        kms.key(
            null,
            null,
            """
            {"Statement":[
             {"Effect":"Allow","Principal":{"AWS":"000000000000"},"Action":"kms:*","Resource":"*"},
             {"Effect":"Allow","Principal":{"Service":"s3.amazonaws.com"},
              "Action":"kms:GenerateDataKey","Resource":"*",
              "Condition":{"StringEquals":{"aws:SourceAccount":"111111111111"},
                           "ArnLike":{"aws:SourceArn":"arn:aws:s3:::source"}}}]}
            """);
    assertEquals(ALLOWED, byInventory(key, SOURCE));
    assertTrue(byInventory(key, SOURCE + "2").contains("not authorized"));
  }

  @Test
  void grantToAServiceHoldsForItsSource() {
    var key = kms.key();
    var source = new GrantConstraints(null, null, SOURCE);
    kms.call(
        new CreateGrant.Request(
            key,
            null,
            SERVICE,
            null,
            SERVICE,
            List.of("GenerateDataKey"),
            source,
            null,
            null,
            null));
    assertEquals(ALLOWED, byInventory(key, SOURCE));
    assertTrue(byInventory(key, SOURCE + "2").contains("not authorized"));
  }

  @Test
  void strangersLearnNothingOfTheKey() {
    assertTrue(use(kms.key(), Principal.root("111111111111")).contains(WITHHELD));
    assertTrue(use(kms.key(), Principal.ANONYMOUS).contains(WITHHELD));
  }

  @Test
  void coffersOwnIdentityIsSubjectToKeyPolicies() {
    var own = Principal.service(KmsFixture.ACCOUNT);
    var key = kms.key();
    assertEquals(ALLOWED, use("alias/aws/s3", own));
    assertEquals(ALLOWED, use(key, own));
    kms.allowOrDeny(
        key,
        """
        {"Effect":"Deny","Principal":"*","Action":"kms:GenerateDataKey","Resource":"*"}
        """);
    assertTrue(use(key, own).contains("explicit deny"));
    assertEquals("AccessDeniedException", kms.heard.getLast().error().orElseThrow());
  }
}
