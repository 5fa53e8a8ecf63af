package coffer.lab.scenario;

import coffer.lab.Lab;
import coffer.lab.proxy.AwsProxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The environment variables of an application's command. It keeps those of its caller, except the
 * ones that could lead it to real credentials or endpoints.
 */
final class CommandVariables {
  /**
   * The words in the names of the variables from which AWS's SDKs and other clients take
   * credentials and endpoints. Words also cover the variables of single services, such as
   * AWS_ENDPOINT_URL_S3.
   */
  private static final Pattern LEADS_AWAY =
      Pattern.compile(
          "AWS_(.*_)?(ACCESS_KEY|SECRET|TOKEN|CREDENTIALS?|PROFILES?|CONFIG_FILE|ROLE|SSO|CONTAINER"
              + "|ENDPOINTS?|METADATA_URL)(_.*)?");

  private CommandVariables() {}

  /**
   * Points the variables at a lab.
   *
   * @param proxy takes the place of the endpoint, if there is one
   * @return the names of the caller's variables that were replaced or removed, in words; empty if
   *     there are none. Their values may be secrets.
   */
  static Optional<String> direct(
      Map<String, String> variables,
      URI endpoint,
      String region,
      Lab.Credentials credentials,
      Optional<AwsProxy> proxy) {
    restoreLocale(variables);
    var callers = new TreeMap<>(variables);
    variables
        .entrySet()
        .removeIf(one -> leadsAway(one.getKey(), one.getValue(), proxy.isPresent()));
    proxy.ifPresentOrElse(
        one -> one.direct(variables), () -> variables.put("AWS_ENDPOINT_URL", endpoint.toString()));
    variables.put("AWS_DEFAULT_REGION", region);
    variables.put("AWS_REGION", region);
    variables.put("AWS_ACCESS_KEY_ID", credentials.accessKeyId());
    variables.put("AWS_SECRET_ACCESS_KEY", credentials.secretAccessKey());
    variables.put("COFFER_LAB_URL", endpoint + "/-/lab/");
    return changes(callers, variables);
  }

  /** The launcher may have set LC_ALL for this JVM alone. */
  private static void restoreLocale(Map<String, String> variables) {
    var callers = System.getProperty("coffer.callers-lc-all");
    if (callers != null) {
      variables.remove("LC_ALL");
      if (!callers.isEmpty()) {
        variables.put("LC_ALL", callers);
      }
    }
  }

  private static boolean leadsAway(String name, String value, boolean proxied) {
    // Without this value, SDKs would read the user's own files in ~/.aws.
    if (value.equals("/dev/null")) {
      return false;
    }
    // The proxy answers for AWS's host names itself.
    boolean namesAws = !proxied && name.startsWith("AWS_") && value.contains(".amazonaws.com");
    return namesAws || LEADS_AWAY.matcher(name).matches();
  }

  private static Optional<String> changes(Map<String, String> before, Map<String, String> after) {
    var replaced = new ArrayList<String>();
    var removed = new ArrayList<String>();
    before.forEach(
        (name, value) -> {
          if (!value.equals(after.get(name))) {
            (after.containsKey(name) ? replaced : removed).add(name);
          }
        });
    var parts = new ArrayList<>(List.of(listed("replaced", replaced), listed("removed", removed)));
    parts.removeIf(String::isEmpty);
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
  }

  private static String listed(String verb, List<String> names) {
    return names.isEmpty() ? "" : verb + " " + String.join(", ", names);
  }
}
