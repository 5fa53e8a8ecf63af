package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.kms.rootkey.RootKey;
import coffer.node.admin.AuthorityRoutes;
import coffer.node.cluster.authority.AuthorityRotation;
import coffer.node.cluster.authority.RotationMember;
import coffer.node.cluster.status.TrustHealth;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.stage.Reason;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The wiring of the certificate authority's rotation and health. */
final class NodeAuthority {
  private static final Duration DRAIN = Duration.ofSeconds(2);

  private record Alone(Member self) implements Members {
    @Override
    public List<Member> all() {
      return List.of(self);
    }
  }

  private NodeAuthority() {}

  static AuthorityRotation addTo(
      AdminApi admin,
      NodeConfiguration settings,
      NodeComponents base,
      RootKey rootKey,
      Optional<Mirrors> mirrors) {
    Supplier<Optional<RotationMember>> local;
    if (base.others().isPresent()) {
      var others = base.others().get();
      var member =
          new RotationMember(
              base.authority().orElseThrow(),
              isUsedByClients(settings),
              others.members(),
              others.peering().calls(),
              Runnable::run);
      others.peering().server().serve(member.responder());
      local = () -> Optional.of(member);
    } else {
      var self =
          new Member(
              admin.nodes().self().id(), settings.zone(), "", 0, "", Member.State.ACTIVE, "");
      local =
          () ->
              base.authority()
                  .or(() -> unused(DataFolder.tls(settings.data()), rootKey, base.time().dates()))
                  .map(
                      authority ->
                          new RotationMember(
                              authority,
                              isUsedByClients(settings),
                              new Alone(self),
                              PeerCalls.NONE,
                              mirrors.orElseThrow()::changeAuthority));
    }
    var rotation =
        new AuthorityRotation(local, admin.nodes(), () -> requireCurrentMembers(base), DRAIN);
    AuthorityRoutes.addTo(admin, rotation);
    return rotation;
  }

  private static boolean isUsedByClients(NodeConfiguration settings) {
    return settings.tls() && settings.clients().certificate().isEmpty();
  }

  /**
   * An authority from an earlier start with TLS is replaced too, since a later one would use it.
   */
  private static Optional<ClusterAuthority> unused(Path folder, RootKey rootKey, Clock clock) {
    return ClusterAuthority.certificateIn(folder)
        .map(_ -> ClusterAuthority.open(folder, rootKey, clock));
  }

  private static void requireCurrentMembers(NodeComponents base) {
    if (base.others().isEmpty()) {
      return;
    }
    try {
      base.index().caughtUpWithoutObjects().toCompletableFuture().join();

    } catch (CompletionException failed) {
      throw AdminException.unavailable("a rotation needs a quorum: " + Reason.of(failed));
    }
  }

  static Optional<TrustHealth> health(NodeComponents base, Clock clock) {
    var refusals =
        base.others().map(others -> others.peering().tls().failures().recent()).orElse(Map.of());
    return base.authority()
        .map(authority -> new TrustHealth(authority.state(), refusals, clock.instant()));
  }
}
