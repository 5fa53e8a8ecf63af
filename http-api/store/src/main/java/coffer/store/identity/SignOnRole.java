package coffer.store.identity;

import coffer.iam.directory.IamDirectory;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Grants;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.Identity.RoleSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The role of people whose ID token maps to policies. It is not stored: each session's ticket names
 * the policies that the role has in this session.
 */
public final class SignOnRole {
  public static final String NAME = IamDirectory.SIGN_ON_ROLE;

  /** The key among the claims of a ticket. No claim of a token has it, as those have a colon. */
  public static final String POLICIES = "policies";

  private static final String ID = "AROACOFFERSIGNON00000";
  private static final int SECONDS_MAX = 43_200;

  private SignOnRole() {}

  public static String arn(String account) {
    return "arn:aws:iam::" + account + ":role/" + NAME;
  }

  /**
   * @param policies ARNs of managed policies
   */
  public static Identity of(String account, List<String> policies, int secondsMax) {
    return new Identity(
        Kind.ROLE,
        account,
        NAME,
        "/",
        ID,
        0,
        Grants.NONE.withAttached(policies),
        Map.of(),
        List.of(),
        List.of(),
        new RoleSettings("", "", secondsMax));
  }

  /** The role of a session; empty if that is a stored one. */
  static Optional<Identity> of(TemporaryTicket ticket) {
    return Optional.ofNullable(ticket.claims().get(POLICIES))
        .filter(policies -> ticket.issuerId().equals(ID))
        .map(policies -> of(ticket.issuerArn().split(":", -1)[4], policies, SECONDS_MAX));
  }
}
