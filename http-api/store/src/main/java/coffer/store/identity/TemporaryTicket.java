package coffer.store.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 * @param tags the session tags, with those that are inherited in a role chain
 * @param issuingKey the access key that the credentials end with, also at the end of a role chain
 * @param transitiveTagKeys the keys of those {@code tags} that pass to the next session of a chain
 * @param claims the condition keys that the session keeps of an ID token, in lower case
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
    @JsonInclude(Include.NON_NULL) @Nullable IssuingKey issuingKey,
    @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Set<String> transitiveTagKeys,
    @JsonInclude(Include.NON_NULL) @Nullable String sourceIdentity,
    @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, List<String>> claims) {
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
    transitiveTagKeys = Set.copyOf(transitiveTagKeys);
    claims = Map.copyOf(claims);
  }
}
