package coffer.kms.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.grant.Grant;
import coffer.kms.grant.GrantConstraints;
import coffer.kms.operation.CreateAlias;
import coffer.kms.operation.KmsFixture;
import coffer.kms.operation.TagResource;
import coffer.kms.ring.KeyTable;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyRules;
import coffer.policy.PolicySyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with key policies like those in AWS's guide and in Terraform modules. */
final class KmsTableTest {
  private static final String ARN = "arn:aws:kms:us-east-1:000000000000:key/1";

  private static String refusal(String statement) {
    var json = "{'Version':'2012-10-17','Statement':{" + statement + "}}";
    try {
      PolicyRules.ofKey(KmsTable.TABLE)
          .check(PolicyDocument.parse(json.replace('\'', '"')), ARN, one -> one.equals("*"));
      return "";
    } catch (PolicySyntaxException refused) {
      return String.valueOf(refused.getMessage());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "the account | 'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::000000000000:root'},"
            + "'Action':'kms:*','Resource':'*'",
        "administrators | 'Effect':'Allow','Principal':{'AWS':"
            + "['arn:aws:iam::000000000000:role/admin']},'Action':['kms:Create*','kms:Describe*',"
            + "'kms:Enable*','kms:List*','kms:Put*','kms:Update*','kms:Revoke*','kms:Disable*',"
            + "'kms:Get*','kms:Delete*','kms:TagResource','kms:UntagResource',"
            + "'kms:ScheduleKeyDeletion','kms:CancelKeyDeletion','kms:ReplicateKey',"
            + "'kms:ImportKeyMaterial'],'Resource':'*'",
        "grants to services | 'Effect':'Allow','Principal':{'AWS':"
            + "'arn:aws:iam::000000000000:role/aws-service-role/autoscaling.amazonaws.com/A'},"
            + "'Action':['kms:CreateGrant','kms:ListGrants','kms:RevokeGrant'],'Resource':'*',"
            + "'Condition':{'Bool':{'kms:GrantIsForAWSResource':'true'}}",
        "CloudWatch Logs | 'Effect':'Allow','Principal':{'Service':'logs.us-east-1.amazonaws.com'},"
            + "'Action':['kms:Encrypt*','kms:Decrypt*','kms:ReEncrypt*','kms:GenerateDataKey*',"
            + "'kms:Describe*'],'Resource':'*','Condition':{'ArnLike':"
            + "{'kms:EncryptionContext:aws:logs:arn':'arn:aws:logs:us-east-1:000000000000:*'}}",
        "through S3 alone | 'Effect':'Allow','Principal':{'AWS':'*'},'Action':['kms:Encrypt',"
            + "'kms:Decrypt','kms:ReEncrypt*','kms:GenerateDataKey*','kms:DescribeKey'],"
            + "'Resource':'*','Condition':{'StringEquals':{'kms:CallerAccount':'000000000000',"
            + "'kms:ViaService':'s3.us-east-1.amazonaws.com'}}",
        "making keys | 'Effect':'Allow','Principal':{'AWS':'000000000000'},"
            + "'Action':'kms:CreateKey','Resource':'*'"
      })
  void accepted(String name, String statement) {
    assertEquals("", refusal(statement));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Policy has invalid action: kms:Decrpt | 'Action':'kms:Decrpt','Resource':'*'",
        "Policy has invalid action: s3:GetObject | 'Action':'s3:GetObject','Resource':'*'",
        "Policy has invalid resource: arn:aws:kms:us-east-1:000000000000:key/2 | "
            + "'Action':'kms:*','Resource':'arn:aws:kms:us-east-1:000000000000:key/2'",
        "Action does not apply to any resource(s) in statement: kms:CreateKey | "
            + "'Action':'kms:CreateKey','Resource':'*'",
        "Policy has an invalid condition key: kms:keysize | 'Action':'kms:*','Resource':'*',"
            + "'Condition':{'StringEquals':{'kms:KeySize':'1'}}",
        "Conditions do not apply to combination of actions and resources in statement:"
            + " kms:DisableKey | 'Action':['kms:Decrypt','kms:DisableKey'],'Resource':'*',"
            + "'Condition':{'StringEquals':{'kms:EncryptionContext:a':'b'}}"
      })
  void refused(String refusal, String statement) {
    assertEquals(refusal, refusal("'Effect':'Deny','Principal':'*'," + statement));
  }

  /** A grant with a value for each condition key. */
  private static Grant grant(String keyArn) {
    var constraints = new GrantConstraints(Map.of("a", "b"), null, "arn:aws:s3:::a");
    return new Grant(keyArn, "", null, "a", "b", "c", "d", "e", List.of("Encrypt"), constraints, 0);
  }

  /** Every accepted condition key has a value in some request. */
  @Test
  void everySupportedConditionKeyHasValues() {
    var kms = new KmsFixture();
    var arn = kms.multiRegionKey();
    kms.call(new CreateAlias.Request("alias/a", arn));
    kms.call(new TagResource.Request(arn, List.of(new Tag("a", "b"))));
    var table = new KeyTable(kms.ring);
    var key = table.allKeys().getFirst().value();
    var call = KmsCallContext.byS3(KmsFixture.user("alice"), "s3.us-east-1.amazonaws.com");
    call.resolvedAlias(arn, "alias/a");
    var one = Map.of("a", "b");
    var others = new HashMap<>(KmsParameters.ofGrant(grant(arn)).others());
    others.put(KmsParameters.BYPASS, "true");
    others.put(KmsParameters.DATA_KEY_PAIR_SPEC, "RSA_2048");
    others.put(KmsParameters.KEY_AGREEMENT_ALGORITHM, "ECDH");
    others.put(KmsParameters.MAC_ALGORITHM, "HMAC_SHA_256");
    others.put(KmsParameters.MESSAGE_TYPE, "RAW");
    others.put(KmsParameters.PENDING_WINDOW, "7");
    others.put(KmsParameters.ROTATION_PERIOD, "90");
    others.put(KmsParameters.SAME_KEY, "true");
    others.put(KmsParameters.SIGNING_ALGORITHM, "ECDSA_SHA_256");
    others.put(KmsParameters.EXPIRATION_MODEL, "KEY_MATERIAL_EXPIRES");
    others.put(KmsParameters.PRIMARY_REGION, "eu-west-1");
    others.put(KmsParameters.REPLICA_REGION, "eu-west-1");
    others.put(KmsParameters.VALID_TO, "1800000000");
    others.put(KmsParameters.WRAPPING_ALGORITHM, "RSAES_OAEP_SHA_256");
    others.put(KmsParameters.WRAPPING_KEY_SPEC, "RSA_2048");
    var parameters = new KmsParameters(one, one, one.keySet(), others);
    var facts =
        new KmsRequestContext(
            new KmsRequestContext.ServerContext(kms.clock, KmsFixture.REGION, table),
            call,
            Optional.of(KmsRequestContext.Subject.of(key)),
            parameters);
    var missing = new TreeSet<String>();
    for (var name : KmsTable.TABLE.presentKeys()) {
      var asked = name.endsWith("/") || name.endsWith(":") ? name + "a" : name;
      if (KmsTable.TABLE.actionNames().stream()
          .map(action -> KmsTable.TABLE.request("kms:" + action, arn, facts))
          .allMatch(request -> request.conditions().of(asked).isEmpty())) {
        missing.add(name);
      }
    }
    // Only of AWS services.
    missing.removeIf(name -> name.matches("aws:(principalservice.*|sourcearn|sourceaccount)"));
    // The caller has no tags and no temporary credentials; web pages do not link to KMS.
    assertEquals(
        new TreeSet<>(
            List.of(
                "aws:federatedprovider",
                "aws:multifactorauthpresent",
                "aws:principaltag/",
                "aws:referer",
                "aws:sourceidentity",
                "aws:tokenissuetime")),
        missing);
  }
}
