package coffer.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Parser of the {@code Principal} element: {@code "*"}, or an object with the members {@code AWS},
 * {@code CanonicalUser}, {@code Service} and {@code Federated}, each with one value or a list. Of
 * the AWS services, {@link Principal#awsService} has those that Coffer acts as; others are accepted
 * but match no request. An OpenID Connect provider matches whoever presents one of its tokens to
 * AssumeRoleWithWebIdentity.
 */
final class PrincipalParser {
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
  private static final Pattern ROOT = Pattern.compile("arn:aws[a-z-]*:iam::([0-9]{12}):root");

  /**
   * The general form of an identity's ARN; {@link #CALLER} matches those that can be principals.
   */
  private static final Pattern IDENTITY =
      Pattern.compile("arn:aws[a-z-]*:(iam|sts)::[0-9]{12}:[A-Za-z0-9-]{1,32}/[^*?]{1,512}");

  /** Identities that can sign requests; groups and policies, for example, cannot. */
  private static final Pattern CALLER =
      Pattern.compile(
          "arn:aws:(iam::[0-9]{12}:(user|role)|sts::[0-9]{12}:(assumed-role|federated-user))/.+");

  /** An origin access identity, with which CloudFront reads buckets. */
  private static final Pattern ORIGIN_ACCESS =
      Pattern.compile(
          "arn:aws:iam::cloudfront:user/CloudFront Origin Access Identity [A-Z0-9]{1,32}");

  private static final Pattern CANONICAL_USER = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern SERVICE =
      Pattern.compile("[a-z0-9-]{1,64}(\\.[a-z0-9-]{1,64}){0,3}\\.amazonaws\\.com(\\.cn)?");
  private static final Pattern FEDERATED =
      Pattern.compile(
          "arn:aws:iam::[0-9]{12}:(saml-provider|oidc-provider)/.+"
              + "|cognito-identity\\.amazonaws\\.com|accounts\\.google\\.com|www\\.amazon\\.com"
              + "|graph\\.facebook\\.com");

  private final boolean negated;
  private boolean anyone;
  private final List<String> accounts = new ArrayList<>();
  private final List<String> arns = new ArrayList<>();
  private final List<String> canonicalUsers = new ArrayList<>();
  private final List<String> impossible = new ArrayList<>();

  private PrincipalParser(boolean negated) {
    this.negated = negated;
  }

  static PrincipalPattern parse(JsonNode node, boolean negated) {
    var parser = new PrincipalParser(negated);
    if (node.isTextual() && node.textValue().equals("*")) {
      parser.anyone = true;
      return parser.pattern();
    }
    if (!node.isObject() || node.isEmpty()) {
      throw new PolicySyntaxException("Principal must be \"*\" or an object");
    }
    for (var entry : node.properties()) {
      for (var value : PolicyParser.strings(entry.getValue(), "Principal")) {
        parser.add(entry.getKey(), value);
      }
    }
    return parser.pattern();
  }

  private void add(String kind, String value) {
    switch (kind) {
      case "AWS" -> addAws(value);
      case "CanonicalUser" -> {
        var id = value.toLowerCase(Locale.ROOT);
        canonicalUsers.add(id);
        require(CANONICAL_USER, id, value);
      }
      case "Service" -> {
        arns.add(value);
        require(SERVICE, value, value);
      }
      case "Federated" -> {
        arns.add(value);
        require(FEDERATED, value, value);
      }
      default -> throw refused(kind);
    }
  }

  private void addAws(String value) {
    var root = ROOT.matcher(value);
    if (value.equals("*")) {
      anyone = true;
    } else if (ACCOUNT.matcher(value).matches()) {
      accounts.add(value);
    } else if (root.matches()) {
      accounts.add(root.group(1));
    } else if (IDENTITY.matcher(value).matches()) {
      arns.add(value);
      require(CALLER, value, value);
    } else if (!ORIGIN_ACCESS.matcher(value).matches()) {
      throw refused(value);
    }
  }

  private void require(Pattern form, String value, String shown) {
    if (!form.matcher(value).matches()) {
      impossible.add(shown);
    }
  }

  private static PolicySyntaxException refused(String value) {
    return new PolicySyntaxException(
        "Invalid principal in policy: " + PolicyParser.abbreviated(value));
  }

  private PrincipalPattern pattern() {
    var names = BoundArn.meantBy(arns).stream().map(BoundArn::name).toList();
    return new PrincipalPattern(negated, anyone, accounts, names, canonicalUsers, impossible);
  }
}
