package coffer.node.cluster.status;

import java.util.List;
import java.util.Optional;

/**
 * What the services for clients on the answering node add to the status.
 *
 * @param paused whether the store waits for {@code coffer resume}
 * @param trust empty without a built-in certificate authority
 * @param backlogs of the targets that have had events lately
 */
public record ServiceFacts(
    boolean paused,
    SecretsStanding secrets,
    Optional<TrustHealth> trust,
    List<TargetBacklog> backlogs) {
  /** Those of a node whose services have yet to start. */
  public static final ServiceFacts NONE =
      new ServiceFacts(false, SecretsStanding.SAFE, Optional.empty(), List.of());
}
