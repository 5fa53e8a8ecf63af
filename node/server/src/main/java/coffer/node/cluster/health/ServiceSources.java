package coffer.node.cluster.health;

import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.object.dependents.PendingDeletions;
import java.util.Optional;

/** What the health of a node asks of its services for clients. No method may block. */
public interface ServiceSources {
  ServiceFacts facts();

  /** Empty while the node keeps up with its requests. */
  Optional<OverloadReport> overload();

  /** The digests that other nodes compare with their own. */
  SettingDigests settings();

  /** Whether checksums of an earlier release are still being sealed. */
  boolean sealsChecksums();

  /** The objects under keys that await deletion; empty on a node without objects. */
  Optional<PendingDeletions.Dependents> keyDependents();
}
