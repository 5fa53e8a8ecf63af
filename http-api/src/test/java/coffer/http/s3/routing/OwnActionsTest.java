package coffer.http.s3.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.fakes.Samples;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The actions that only Coffer's own routes need are allowed by name, and denied by any match. */
final class OwnActionsTest {
  /** Actions of AWS that only routes without Signature Version 2 need. */
  private static final Set<String> OF_AWS =
      Set.of("s3:ReplicateObject", "s3:ReplicateTags", "s3express:CreateSession");

  static Set<String> ownActions() {
    var own = new TreeSet<>(Set.of("iam:ImportAccessKey"));
    var ofAws = new TreeSet<>(OF_AWS);
    for (var route : Tables.WITHOUT_STORES) {
      // Version 2 signs the subresources of S3 and no others.
      boolean ofS3 = route.subresource().isEmpty() || SigV2Request.signs(route.subresource());
      actions(route).forEach((ofS3 ? ofAws : own)::add);
    }
    own.removeAll(ofAws);
    return own;
  }

  private static Stream<String> actions(Route route) {
    var prefixes =
        switch (route.kinds()) {
          case ALL -> Stream.of("s3:", "s3express:");
          case GENERAL_PURPOSE -> Stream.of("s3:");
          case DIRECTORY -> Stream.of("s3express:");
        };
    return prefixes.flatMap(
        prefix -> Stream.of(route.actions().split(", ")).map(name -> prefix + name));
  }

  private static Decision decide(String effect, String element, String pattern, String action) {
    var json =
        """
        {"Statement": {"Effect": "%s", "%s": "%s", "Resource": "*"}}
        """
            .formatted(effect, element, pattern);
    var request = new AccessRequest(Principal.root(Samples.ACCOUNT), action, "any", _ -> List.of());
    return PolicyDocument.parse(json).evaluate(request);
  }

  @ParameterizedTest
  @MethodSource("ownActions")
  void wildcardsDenyButDoNotAllow(String action) {
    assertEquals(Decision.ALLOW, decide("Allow", "Action", action, action));
    var service = action.substring(0, action.indexOf(':') + 1);
    for (var pattern : List.of("*", service + "*", action + "*")) {
      assertEquals(Decision.NO_MATCH, decide("Allow", "Action", pattern, action), pattern);
      assertEquals(Decision.NO_MATCH, decide("Allow", "NotAction", pattern, action), pattern);
      assertEquals(Decision.DENY, decide("Deny", "Action", pattern, action), pattern);
    }
    assertEquals(Decision.NO_MATCH, decide("Allow", "NotAction", "s3:GetObject", action));
    assertEquals(Decision.DENY, decide("Deny", "NotAction", "s3:GetObject", action));
  }
}
