package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.node.cluster.authority.AuthorityRotation;
import coffer.node.cluster.authority.RotationRequest;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.rekey.LeakedKeys;
import coffer.node.rekey.NodeSteps;
import coffer.node.rekey.RekeyEvent;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.node.rekey.RekeyRoutes;
import coffer.node.rekey.RootSecrets;
import coffer.node.rekey.SameReaders;
import coffer.policy.PolicyDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Assembles the operations that close a leak. */
record NodeRekey(OpenedStore store, KeyServices keys, AuthorityRotation authority) {
  void addTo(AdminApi api, Optional<NodeSteps.ObjectServices> objects) {
    var ring = store.index().keyRing();
    var kms = keys.kms();
    var leakedKeys =
        new LeakedKeys(
            ring, kms.forS3(), kms.retirement(), new SameReaders(ring, configuredPolicies()));
    RekeyRoutes.addTo(
        api,
        new NodeSteps(
            store.index(),
            leakedKeys,
            objects,
            store.drives(),
            store.quarantine(),
            store.folder().rootKey(),
            store.time().dates()),
        new RootSecrets(ring, this::renewCredentials, this::renewAuthority));
  }

  private Map<String, List<PolicyDocument>> configuredPolicies() {
    var policies = new TreeMap<String, List<PolicyDocument>>();
    for (var account : store.settings().accounts()) {
      account
          .users()
          .forEach(
              user ->
                  policies.put(
                      "the configured user %s of account %s".formatted(user.name(), account.id()),
                      user.policies()));
    }
    return policies;
  }

  private RekeyEvent renewCredentials() {
    if (store.settings().rootCredentials().isPresent()) {
      return Kind.STEP.of("the root credentials stay, since they come from the environment");
    }
    return switch (keys.rotateRootCredentials()) {
      case Rotation.Done done ->
          Kind.STEP.of(
              "the root user has the new access key %s: see the file root-credentials"
                  .formatted(done.accessKeyId()));
      case Rotation.Failed(var reason) -> throw AdminException.conflict(reason);
    };
  }

  private List<RekeyEvent> renewAuthority() {
    var report = authority.report();
    if (report.complete() && report.fingerprint().isEmpty()) {
      return List.of();
    }
    // The first call may only finish a rotation that began under the old root key.
    for (int rotations = 0;
        !report.complete() || !report.rootKey().equals(store.folder().rootKey().fingerprint());
        rotations++) {
      if (rotations == 2) {
        throw AdminException.unavailable(
            "not all nodes have a new certificate authority: see coffer authority status");
      }
      report = authority.rotate(RotationRequest.forced());
    }
    var renewed = Kind.STEP.of("the new certificate authority is " + report.fingerprint());
    return report.usedByClients()
        ? List.of(
            renewed, Kind.MANUAL.of("give clients the new tls/ca.pem in place of the old one"))
        : List.of(renewed);
  }
}
