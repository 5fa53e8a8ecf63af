package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the comparison that keeps a move to another key from changing who can read. */
final class PolicyComparisonTest {
  private static final String KEYS = "arn:aws:kms:us-east-1:000000000000:key/";
  private static final PolicyComparison DECRYPT =
      new PolicyComparison("kms:Decrypt", KEYS + "old", KEYS + "new", Set.of("aws:resourcetag/"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | {ALLOW,'Resource':'*'}
          true  | {ALLOW,'Resource':['@old','@new']}
          true  | {ALLOW,'Resource':'@old'},{ALLOW,'Resource':'@new'}
          true  | {ALLOW,'Resource':'@other'}
          true  | {ALLOW,'Resource':'arn:aws:s3:::home/${aws:username}'}
          true  | {ALLOW,'Resource':'*','Condition':{'Bool':{'aws:SecureTransport':'true'}}}
          true  | {'Effect':'Allow','Action':'kms:Encrypt','Resource':'@new'}
          false | {ALLOW,'Resource':'@new'}
          false | {ALLOW,'Resource':'@old'}
          false | {ALLOW,'Resource':'@n*'}
          false | {ALLOW,'NotResource':'@old'}
          false | {ALLOW,'Resource':'@${aws:PrincipalTag/key}'}
          false | {ALLOW,'Resource':'*'},{'Effect':'Deny','NotAction':'s3:*','Resource':'@old'}
          false | {ALLOW,'Resource':'*','Condition':{'Null':{'aws:ResourceTag/a':'true'}}}
          false | {ALLOW,'Resource':'*','Condition':{'StringLike':{'aws:userid':'${aws:ResourceTag/a}'}}}
          """)
  void identityPolicyMustSayTheSameAboutBothKeys(boolean alike, String statements) {
    assertEquals(alike, DECRYPT.alike(policy(statements), policy(statements)));
  }

  @Test
  void keyPoliciesMustHaveTheSamePrincipalsAndConditions() {
    var open = "{ALLOW,'Resource':'*','Principal':'*'}";
    assertTrue(DECRYPT.alike(policy(open), policy(open.replace("{", "{'Sid':'a',"))));
    for (var narrower :
        List.of("{'AWS':'111111111111'}}", "'*','Condition':{'Null':{'aws:userid':'false'}}}")) {
      assertFalse(DECRYPT.alike(policy(open.replace("'*'}", narrower)), policy(open)));
    }
  }

  private static PolicyDocument policy(String statements) {
    return PolicyDocument.parse(
        ("{'Version':'2012-10-17','Statement':[" + statements + "]}")
            .replace("ALLOW", "'Effect':'Allow','Action':'kms:*'")
            .replace("@", KEYS)
            .replace('\'', '"'));
  }
}
