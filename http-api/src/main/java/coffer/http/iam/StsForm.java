package coffer.http.iam;

import coffer.http.wire.Query;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.parameter.FormParameters;
import coffer.iam.operation.IamParameters;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a request in AWS's query protocol, which may be in the query, the body or both.
 * A presigned request has all of them in the query.
 */
public record StsForm(Query query, Query body) {

  /**
   * Parses the parameters.
   *
   * @param body empty for GET
   */
  public static StsForm of(S3Request request, byte[] body) {
    return new StsForm(
        request.query(), RawTarget.parseQuery(new String(body, StandardCharsets.UTF_8)));
  }

  /** Whether a request for {@code /} is for STS: S3 has no parameter {@code Action}. */
  public static boolean isIn(S3Request request) {
    return request.query().has("Action");
  }

  /**
   * Checks action and version. Fails with InvalidAction or MissingAction, which AWS reports before
   * it verifies the signature.
   */
  public void require(String action, String version) {
    var asked = value("Action");
    if (asked.isEmpty()) {
      throw new StsException(
          StsException.Code.MissingAction, "The request is missing the parameter Action.");
    }
    var askedVersion = value("Version").orElse("NO_VERSION_SPECIFIED");
    if (!asked.get().equals(action) || !askedVersion.equals(version)) {
      throw new StsException(
          StsException.Code.InvalidAction,
          "Could not find operation " + shown(asked.get()) + " for version " + shown(askedVersion));
    }
  }

  /** The value of {@code Action}; empty if it is missing. */
  public String action() {
    return value("Action").orElse("");
  }

  /** The value of {@code Version}, which distinguishes the services. */
  public String version() {
    return value("Version").orElse("");
  }

  /** The parameters that the operation has; those of the query take precedence. */
  public IamParameters parameters() {
    var action = action();
    var values = new HashMap<String, String>();
    for (var parameters : List.of(query.parameters(), body.parameters())) {
      for (var parameter : parameters) {
        if (FormParameters.has(action, parameter.name())) {
          values.putIfAbsent(parameter.name(), parameter.value());
        }
      }
    }
    return new IamParameters(values);
  }

  private Optional<String> value(String name) {
    return query.first(name).or(() -> body.first(name)).filter(value -> !value.isEmpty());
  }

  private static String shown(String text) {
    return text.substring(0, Math.min(text.length(), 128));
  }
}
