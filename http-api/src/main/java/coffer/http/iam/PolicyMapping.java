package coffer.http.iam;

import coffer.http.auth.oidc.IdentityToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which claims of an ID token give which policies. Only what the operator has listed counts.
 *
 * @param groups the names of policies, by group
 * @param policyClaim a list of policy names, or one text with commas between them, as for MinIO
 * @param policies the names that this claim may have
 */
public record PolicyMapping(
    String groupsClaim,
    Map<String, List<String>> groups,
    String policyClaim,
    List<String> policies) {
  private static final int SHOWN_MAX = 20;

  public PolicyMapping {
    groups = Map.copyOf(groups);
    policies = List.copyOf(policies);
  }

  /** The sorted names of the policies that a token maps to. */
  List<String> of(IdentityToken token) {
    var ofGroups =
        token.texts(groupsClaim).stream()
            .flatMap(group -> groups.getOrDefault(group, List.of()).stream());
    return Stream.concat(ofGroups, claimed(token).stream().filter(policies::contains))
        .distinct()
        .sorted()
        .toList();
  }

  private List<String> claimed(IdentityToken token) {
    return token.texts(policyClaim).stream()
        .flatMap(names -> Stream.of(names.split(",")))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Why a token maps to nothing, in a sentence for each claim that is in use. */
  List<String> misses(IdentityToken token) {
    var sentences = new ArrayList<String>();
    if (!groups.isEmpty()) {
      sentences.add(miss(groupsClaim, token.texts(groupsClaim), "sign-on.groups"));
    }
    if (!policies.isEmpty()) {
      sentences.add(miss(policyClaim, claimed(token), "sign-on.policies"));
    }
    return sentences;
  }

  private static String miss(String claim, List<String> values, String setting) {
    if (values.isEmpty()) {
      return "The ID token has nothing in the claim " + claim + ".";
    }
    var shown = String.join(", ", values.subList(0, Math.min(values.size(), SHOWN_MAX)));
    return "Nothing in the claim %s (%s%s) is listed in %s."
        .formatted(claim, shown, values.size() > SHOWN_MAX ? ", ..." : "", setting);
  }
}
