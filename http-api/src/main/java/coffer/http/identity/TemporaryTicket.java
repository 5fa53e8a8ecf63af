package coffer.http.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The encrypted content of the session token of temporary credentials: all that a node needs to
 * accept them without a look-up, except the current policies of the user or role.
 *
 * @param accessKeyId the access key ID; the token is only valid together with it
 * @param issuerArn the user who asked for the credentials, or the role that was assumed
 * @param issuerId the unique ID of that user or role, so that the credentials end with it
 * @param name the name of the session; empty with GetSessionToken
 * @param issuedMillis milliseconds since 1970, UTC, like {@code expiresMillis}
 * @param policies the session policies as JSON
 * @param policyArns the managed policies that are session policies
 * @param tags the session tags
 * @param issuingKey present if a root user asked, except in tickets of earlier releases
 */
public record TemporaryTicket(
    Kind kind,
    String accessKeyId,
    String issuerArn,
    String issuerId,
    String name,
    long issuedMillis,
    long expiresMillis,
    List<String> policies,
    List<String> policyArns,
    Map<String, String> tags,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable IssuingKey issuingKey) {
  /** The operations that issue temporary credentials. */
  public enum Kind {
    /** GetSessionToken: the permissions of the user itself. */
    SESSION,
    /** AssumeRole and AssumeRoleWithWebIdentity. */
    ROLE,
    /** GetFederationToken: the user's permissions, limited by the session policies. */
    FEDERATION
  }

  public TemporaryTicket {
    policies = List.copyOf(policies);
    policyArns = List.copyOf(policyArns);
    tags = Map.copyOf(tags);
  }

  /** A ticket that outlives the access key that asked for it. */
  public TemporaryTicket(
      Kind kind,
      String accessKeyId,
      String issuerArn,
      String issuerId,
      String name,
      long issuedMillis,
      long expiresMillis,
      List<String> policies,
      List<String> policyArns,
      Map<String, String> tags) {
    this(
        kind,
        accessKeyId,
        issuerArn,
        issuerId,
        name,
        issuedMillis,
        expiresMillis,
        policies,
        policyArns,
        tags,
        null);
  }
}
