package coffer.http.iam;

import coffer.iam.operation.Fields;
import coffer.iam.operation.IamParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The parameters and answers of IAM and STS in audit records: names begin with a lower case letter,
 * and secrets are left out.
 */
final class AuditParameters {
  /** A file of authorities may by mistake have a private key. */
  private static final Set<String> LEFT_OUT = Set.of("Action", "Version", "Authorities");

  /** Members that hold secrets, or whose holder could act with them. */
  private static final Set<String> SECRET =
      Set.of(
          "SecretAccessKey", "SessionToken", "WebIdentityToken", "TokenCode", "Password", "Secret");

  private static final Set<String> ISSUING =
      Set.of("GetSessionToken", "GetFederationToken", "ReplaceAccountRootKey");

  /** The URL of a target, of which all but the origin may be a secret. */
  private static final String ENDPOINT = "Endpoint";

  private static final Pattern ORIGIN = Pattern.compile("(https?://[^/?#@]*)([/?#].*)?");

  private static final int CHARS_MAX = 2048;

  private AuditParameters() {}

  static Map<String, Object> of(IamParameters parameters) {
    var shown = new TreeMap<String, Object>();
    parameters
        .values()
        .forEach(
            (name, value) -> {
              if (!LEFT_OUT.contains(name)
                  && !SECRET.contains(name)
                  && !name.startsWith("X-Amz-")) {
                shown.put(member(name), shortened(name.equals(ENDPOINT) ? origin(value) : value));
              }
            });
    return shown;
  }

  /** The answer of an operation that changes or issues something; empty for others. */
  static Optional<Map<String, Object>> of(String operation, Fields answer) {
    boolean creates = operation.startsWith("Create") || operation.startsWith("AssumeRole");
    boolean issues = ISSUING.contains(operation);
    return creates || issues ? Optional.of(of(answer)) : Optional.empty();
  }

  private static Map<String, Object> of(Fields answer) {
    var shown = new LinkedHashMap<String, Object>();
    answer
        .values()
        .forEach(
            (name, value) -> {
              if (!SECRET.contains(name)) {
                shown.put(
                    member(name), value(name.equals(ENDPOINT) ? origin(value.toString()) : value));
              }
            });
    return shown;
  }

  private static Object value(Object value) {
    return switch (value) {
      case Fields structure -> of(structure);
      case List<?> members -> members.stream().map(AuditParameters::value).toList();
      case Integer number -> number;
      case Boolean flag -> flag;
      default -> shortened(value.toString());
    };
  }

  private static String origin(String url) {
    var parts = ORIGIN.matcher(url);
    return parts.matches() ? parts.group(1) : "...";
  }

  private static String shortened(String text) {
    return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "...";
  }

  private static String member(String name) {
    return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }
}
