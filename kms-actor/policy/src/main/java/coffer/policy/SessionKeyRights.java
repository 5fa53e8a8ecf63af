package coffer.policy;

import coffer.policy.Principal.TemporarySession;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The uses of a KMS key that policies allowed when the session of a directory bucket was created.
 * As on AWS, the session keeps them until it ends.
 */
public final class SessionKeyRights {
  /** Keys among the claims of a session. No claim of a token has them, as those have a colon. */
  private static final String KEY = "session-key";

  private static final String ACTIONS = "session-key-actions";

  private SessionKeyRights() {}

  /**
   * Returns the creator of a session, for whom no policy is asked about these actions again.
   *
   * @param authorized the time at which they were authorized
   */
  public static Principal give(
      Principal creator, String keyArn, Set<String> actions, Instant authorized) {
    var own = creator.session().orElseGet(() -> new TemporarySession(creator.arn(), authorized));
    var claims = new HashMap<>(own.claims());
    claims.put(KEY, List.of(keyArn));
    claims.put(ACTIONS, List.copyOf(actions));
    var session =
        new TemporarySession(
            own.issuerArn(), own.issued(), own.sourceIdentity(), own.transitiveTagKeys(), claims);
    return new Principal(
        creator.type(),
        creator.account(),
        creator.arn(),
        creator.principalId(),
        creator.name(),
        creator.policies(),
        creator.tags(),
        Optional.of(session),
        creator.ceilings(),
        creator.boundArns());
  }

  /** Whether the caller was {@linkplain #give given} this action on this key. */
  public static boolean cover(Principal caller, String keyArn, String action) {
    return caller.claim(KEY).contains(keyArn) && caller.claim(ACTIONS).contains(action);
  }

  static boolean areHeldBy(Principal caller) {
    return !caller.claim(KEY).isEmpty();
  }
}
