package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PolicyVariablesTest {
  private static final Map<String, List<String>> ANN =
      Map.of(
          "aws:username", List.of("ann"),
          "aws:principaltag/team", List.of("red"),
          "s3:prefix", List.of("home/ann/x"));

  private static PolicyDocument policy(String statement) {
    return PolicyDocument.parse(
        ("{'Version': '2012-10-17', 'Statement': {'Action': 's3:*', " + statement + "}}")
            .replace('\'', '"'));
  }

  private static Decision decision(
      String statement, String resource, Map<String, List<String>> request) {
    return policy(statement)
        .evaluate(
            new AccessRequest(Principal.root("000000000000"), "s3:GetObject", resource, request));
  }

  @Test
  void variablesInResourcesAreReplaced() {
    var home = "'Effect': 'Allow', 'Resource': 'arn:aws:s3:::b/${aws:username}/*'";
    assertEquals(Decision.ALLOW, decision(home, "arn:aws:s3:::b/ann/k", ANN));
    assertEquals(Decision.NO_MATCH, decision(home, "arn:aws:s3:::b/bob/k", ANN));
    assertEquals(Decision.NO_MATCH, decision(home, "arn:aws:s3:::b/${aws:username}/k", Map.of()));
    var team = "'Effect': 'Allow', 'Resource': 'arn:aws:s3:::${aws:PrincipalTag/team}-*'";
    assertEquals(Decision.ALLOW, decision(team, "arn:aws:s3:::red-1", ANN));
  }

  @Test
  void variablesInConditionsAreReplaced() {
    var prefix =
        "'Effect': 'Allow', 'Resource': '*',"
            + " 'Condition': {'StringLike': {'s3:prefix': 'home/${aws:username}/*'}}";
    assertEquals(Decision.ALLOW, decision(prefix, "arn:aws:s3:::b", ANN));
    var bob = Map.of("aws:username", List.of("bob"), "s3:prefix", List.of("home/ann/x"));
    assertEquals(Decision.NO_MATCH, decision(prefix, "arn:aws:s3:::b", bob));
  }

  /** A value must not become a pattern, and a missing one must not open everything. */
  @Test
  void missingValuesAllowNothing() {
    var home = "'Effect': 'Allow', 'Resource': 'arn:aws:s3:::b/${aws:username}/*'";
    var star = Map.of("aws:username", List.of("*"));
    assertEquals(Decision.NO_MATCH, decision(home, "arn:aws:s3:::b/ann/k", star));
    var others = "'Effect': 'Allow', 'NotResource': 'arn:aws:s3:::b/${aws:username}/*'";
    assertEquals(Decision.NO_MATCH, decision(others, "arn:aws:s3:::b/ann/k", Map.of()));
    var denied = "'Effect': 'Deny', 'NotResource': 'arn:aws:s3:::b/${aws:username}/*'";
    assertEquals(Decision.DENY, decision(denied, "arn:aws:s3:::b/ann/k", Map.of()));
  }

  @Test
  void otherVariablesAreRefused() {
    for (var variable : List.of("${s3:prefix}", "${aws:PrincipalTag/}", "${aws:username", "${x}")) {
      assertThrows(
          PolicySyntaxException.class,
          () -> policy("'Effect': 'Allow', 'Resource': 'arn:aws:s3:::" + variable + "'"));
    }
  }

  @Test
  void wildcardsInValuesStandForThemselves() {
    var odd = Map.of("idp.example:sub", List.of("a*"), "s3:prefix", List.of("a*"));
    var home = "'Effect': 'Deny', 'Resource': 'arn:aws:s3:::b/${idp.example:sub}/*'";
    assertEquals(Decision.DENY, decision(home, "arn:aws:s3:::b/a*/k", odd));
    assertEquals(Decision.NO_MATCH, decision(home, "arn:aws:s3:::b/ann/k", odd));
    var equal =
        "'Effect': 'Deny', 'Resource': '*',"
            + " 'Condition': {'StringEquals': {'s3:prefix': '${idp.example:sub}'}}";
    assertEquals(Decision.DENY, decision(equal, "arn:aws:s3:::b", odd));
    var characters = "'Effect': 'Allow', 'Resource': 'arn:aws:s3:::b/${*}${?}${$}{x}'";
    assertEquals(Decision.ALLOW, decision(characters, "arn:aws:s3:::b/*?${x}", Map.of()));
    assertEquals(Decision.NO_MATCH, decision(characters, "arn:aws:s3:::b/ab${x}", Map.of()));
  }

  /** Keys that differ in case give one name two values. */
  @Test
  void variableWithSeveralValuesAllowsNothing() {
    var own = "'Effect': 'Allow', 'Resource': 'arn:aws:s3:::${aws:RequestTag/team}'";
    var both = Map.of("aws:requesttag/team", List.of("red", "blue"));
    assertEquals(Decision.NO_MATCH, decision(own, "arn:aws:s3:::red", both));
  }

  @Test
  void variableOfABodyThatIsNotReadYetDecidesNothing() {
    ConditionValues early =
        key -> key.startsWith("aws:requesttag/") ? ConditionValues.EVALUATED_LATER : List.of("ann");
    var request =
        new AccessRequest(
            Principal.root("000000000000"), "s3:CreateBucket", "arn:aws:s3:::b", early);
    var named = "'Resource': '*', 'Condition': {'%s': {'aws:username': '${aws:RequestTag/by}'}}";
    assertEquals(
        Decision.ALLOW,
        policy("'Effect': 'Allow', " + named.formatted("StringEquals")).evaluate(request));
    assertEquals(
        Decision.NO_MATCH,
        policy("'Effect': 'Deny', " + named.formatted("StringNotEquals")).evaluate(request));
    assertEquals(
        Decision.ALLOW,
        policy("'Effect': 'Allow', 'Resource': 'arn:aws:s3:::${aws:RequestTag/by}'")
            .evaluate(request));
  }

  @Test
  void missingValueVoidsOnlyItsOwnResource() {
    var two =
        "'Effect': 'Allow', 'Resource': ['arn:aws:s3:::b/${aws:username}/*',"
            + " 'arn:aws:s3:::b/all/*']";
    assertEquals(Decision.ALLOW, decision(two, "arn:aws:s3:::b/all/k", Map.of()));
    assertEquals(Decision.NO_MATCH, decision(two, "arn:aws:s3:::b/ann/k", Map.of()));
  }
}
