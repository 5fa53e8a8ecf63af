package coffer.http.iam;

import coffer.http.auth.oidc.IdentityToken;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.record.IdentityProvider;
import coffer.policy.Principal;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a verified ID token says about its holder. A claim for AWS that is malformed fails with
 * InvalidIdentityToken: leaving it out could lift a denial.
 */
record WebIdentity(IdentityProvider provider, IdentityToken token) {
  private static final String TAGS = "https://aws.amazon.com/tags";
  private static final String PRINCIPAL_TAGS = "principal_tags";
  private static final String TRANSITIVE_KEYS = "transitive_tag_keys";
  private static final String SOURCE_IDENTITY = "https://aws.amazon.com/source_identity";
  private static final Pattern SOURCE = Pattern.compile("[\\w+=,.@-]{2,256}");

  /** The registered clients that the token was issued to; at least one. */
  List<String> clients() {
    return token.clients().stream().filter(provider.clientIds()::contains).toList();
  }

  /** The caller that trust policies see: it is named by its provider, and has no policies. */
  Principal principal() {
    return new Principal(
        Principal.Type.FEDERATED_USER,
        provider.account(),
        provider.arn(),
        token.subject(),
        token.subject(),
        List.of());
  }

  /** The condition keys that every request of the session has. */
  Map<String, List<String>> sessionKeys() {
    return Map.of(
        "aws:federatedprovider",
        List.of(provider.arn()),
        key("sub"),
        List.of(token.subject()),
        key("aud"),
        clients(),
        key("amr"),
        token.texts("amr"));
  }

  /** The condition keys of the sign-in: those of the session, and one for each other claim. */
  Map<String, List<String>> trustKeys() {
    var keys = new HashMap<String, List<String>>();
    for (var claim : token.claims().properties()) {
      var name = claim.getKey();
      boolean hidden = !lower(name).equals(name) && token.claims().has(lower(name));
      if (!claim.getValue().isObject() && !hidden) {
        keys.put(key(name), token.texts(name));
      }
    }
    keys.put(key("oaud"), token.audience());
    keys.putAll(sessionKeys());
    // The holder of a token is no identity of the account that has registered its provider.
    keys.put("aws:principalaccount", List.of());
    keys.put("aws:principalarn", List.of());
    return keys;
  }

  private String key(String claim) {
    return lower(provider.issuer() + ":" + claim);
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** The session tags, from AWS's nested format of claims and its flattened one. */
  SessionTags tags() {
    var tags = new ArrayList<Map.Entry<String, String>>();
    var transitive = new ArrayList<String>();
    for (var claim : token.claims().properties()) {
      var name = claim.getKey();
      if (name.equals(TAGS) || name.startsWith(TAGS + "/")) {
        collect(name, claim.getValue(), tags, transitive);
      }
    }
    try {
      return SessionTags.of(tags, transitive);
    } catch (IamException wrong) {
      throw malformed(TAGS, String.valueOf(wrong.getMessage()));
    }
  }

  /** The name of a flattened claim is the path to the same value in the nested one. */
  private static void collect(
      String path, JsonNode value, List<Map.Entry<String, String>> tags, List<String> transitive) {
    var ofTags = TAGS + "/" + PRINCIPAL_TAGS;
    if (path.startsWith(ofTags + "/")) {
      tags.add(Map.entry(path.substring(ofTags.length() + 1), text(path, value)));
    } else if (path.equals(TAGS + "/" + TRANSITIVE_KEYS)) {
      elements(value).forEach(key -> transitive.add(text(path, key)));
    } else if (path.equals(TAGS) || path.equals(ofTags)) {
      // Keycloak puts the object into a list.
      var object = single(path, value);
      if (!object.isObject()) {
        throw malformed(path, "It must be an object.");
      }
      object.forEachEntry((name, member) -> collect(path + "/" + name, member, tags, transitive));
    } else {
      throw malformed(path, "Only " + PRINCIPAL_TAGS + " and " + TRANSITIVE_KEYS + " exist.");
    }
  }

  Optional<String> sourceIdentity() {
    var source = token.claims().optional(SOURCE_IDENTITY).map(one -> text(SOURCE_IDENTITY, one));
    if (source.isPresent() && !SOURCE.matcher(source.get()).matches()) {
      throw malformed(SOURCE_IDENTITY, "It must have 2 to 256 letters, digits and _+=,.@-.");
    }
    return source;
  }

  private static List<JsonNode> elements(JsonNode value) {
    return value.isArray() ? value.valueStream().toList() : List.of(value);
  }

  private static JsonNode single(String claim, JsonNode value) {
    var elements = elements(value);
    if (elements.size() != 1) {
      throw malformed(claim, "It must have exactly one value.");
    }
    return elements.getFirst();
  }

  private static String text(String claim, JsonNode value) {
    var single = single(claim, value);
    if (!single.isTextual()) {
      throw malformed(claim, "It must be a string.");
    }
    return single.textValue();
  }

  private static IamException malformed(String claim, String reason) {
    return new IamException(
        Code.InvalidIdentityToken,
        "The claim %s of the ID Token is not valid. %s".formatted(claim, reason));
  }
}
