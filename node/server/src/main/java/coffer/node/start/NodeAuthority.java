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

  static AuthorityRotation addTo(AdminApi admin, OpenedStore store) {
    var local =
        switch (store.role()) {
          case MemberRole member -> ofMember(store.settings(), member);
          case StandaloneRole standalone -> ofStandalone(store, standalone);
        };
    var rotation =
        new AuthorityRotation(local, admin.nodes(), () -> requireCurrentMembers(store), DRAIN);
    AuthorityRoutes.addTo(admin, rotation);
    return rotation;
  }

  private static Supplier<Optional<RotationMember>> ofMember(
      NodeConfiguration settings, MemberRole role) {
    var member =
        new RotationMember(
            role.issuer(), isUsedByClients(settings), role.members(), role.calls(), Runnable::run);
    role.answer(List.of(member.responder()));
    return () -> Optional.of(member);
  }

  private static Supplier<Optional<RotationMember>> ofStandalone(
      OpenedStore store, StandaloneRole role) {
    var settings = store.settings();
    var self =
        new Member(store.data().nodeId(), settings.zone(), "", 0, "", Member.State.ACTIVE, "");
    return () ->
        role.authority()
            .or(
                () ->
                    unused(
                        DataFolder.tls(settings.data()),
                        store.folder().rootKey(),
                        store.time().dates()))
            .map(
                authority ->
                    new RotationMember(
                        authority,
                        isUsedByClients(settings),
                        new Alone(self),
                        PeerCalls.NONE,
                        role.mirrors().orElseThrow()::changeAuthority));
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

  private static void requireCurrentMembers(OpenedStore store) {
    if (store.role() instanceof StandaloneRole) {
      return;
    }
    try {
      store.index().caughtUpWithoutObjects().toCompletableFuture().join();

    } catch (CompletionException failed) {
      throw AdminException.unavailable("a rotation needs a quorum: " + Reason.of(failed));
    }
  }

  static Optional<TrustHealth> health(OpenedStore store) {
    var now = store.folder().wallClock().instant();
    return switch (store.role()) {
      case MemberRole member ->
          Optional.of(
              new TrustHealth(
                  member.issuer().state(), member.peering().tls().failures().recent(), now));
      case StandaloneRole standalone ->
          standalone
              .authority()
              .map(authority -> new TrustHealth(authority.state(), Map.of(), now));
    };
  }
}
