package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Credentials for a service with AWS's signatures. */
record AwsCredentials(String accessKeyId, String secret, Optional<String> sessionToken) {
  private static final String ACCESS_KEY_ID = "AWS_ACCESS_KEY_ID";
  private static final String SECRET_ACCESS_KEY = "AWS_SECRET_ACCESS_KEY";
  private static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";

  /** Takes the credentials from environment variables. */
  static AwsCredentials of(Map<String, String> variables, String source) {
    return new AwsCredentials(
        required(variables, ACCESS_KEY_ID, source),
        required(variables, SECRET_ACCESS_KEY, source),
        Optional.ofNullable(variables.get(SESSION_TOKEN)).filter(token -> !token.isBlank()));
  }

  /**
   * Parses a file with a line {@code NAME=value} for each, as {@code root-credentials} in a data
   * folder is, or as the AWS CLI writes it for one profile.
   */
  static AwsCredentials parse(String text, String source) {
    var variables = new HashMap<String, String>();
    for (var line : text.lines().toList()) {
      int equals = line.indexOf('=');
      if (equals < 0 || line.strip().startsWith("#")) {
        continue;
      }
      var name = line.substring(0, equals).strip().toUpperCase(Locale.ROOT);
      if (variables.put(name, line.substring(equals + 1).strip()) != null) {
        throw new RootKeyException(source + " has " + name + " twice: one profile is allowed");
      }
    }
    return of(variables, source);
  }

  private static String required(Map<String, String> variables, String name, String source) {
    var value = variables.get(name);
    if (value == null || value.isBlank()) {
      throw new RootKeyException("the root key's seal needs " + name + " in " + source);
    }
    return value.strip();
  }

  @Override
  public String toString() {
    return "AwsCredentials[" + accessKeyId + "]";
  }
}
