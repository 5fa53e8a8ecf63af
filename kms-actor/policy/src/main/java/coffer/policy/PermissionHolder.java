package coffer.policy;

import java.util.ArrayList;
import java.util.TreeMap;

/**
 * The name under which keys are cached for a caller, so that the audit log shows each one. An ARN
 * is not enough: a new user can get that of a deleted one, and whoever assumes a role chooses the
 * session's name, so that sessions with different policies and tags can have the same.
 */
public final class PermissionHolder {
  private PermissionHolder() {}

  /** The same text on every node. */
  public static String of(Principal caller) {
    var identity = caller.arn() + " " + caller.principalId();
    // The sessions of a directory bucket, which clients renew all the time, share their creator's.
    if (caller.session().isEmpty() || SessionKeyRights.areHeldBy(caller)) {
      return caller
          .keyPolicy()
          .map(key -> identity + " " + CanonicalUser.sha256(key.policies().getFirst().json()))
          .orElse(identity);
    }
    var session = caller.session().get();
    var facts = new ArrayList<String>();
    facts.add(session.issuerArn());
    // Deliveries and replication get a new session each time, and would never find their keys.
    boolean internal = !caller.claim(GlobalKeys.SOURCE_ARN).isEmpty();
    facts.add(internal ? "" : session.issued().toString());
    facts.add(session.sourceIdentity().orElse(""));
    new TreeMap<>(caller.tags()).forEach((key, value) -> facts.add(key + "\n" + value));
    new TreeMap<>(session.claims()).forEach((key, values) -> facts.add(key + "\n" + values));
    for (var ceiling : caller.ceilings()) {
      facts.add(ceiling.type().name());
      ceiling.policies().forEach(policy -> facts.add(policy.json()));
    }
    return identity + " " + CanonicalUser.sha256(String.join("\0", facts));
  }
}
