package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.index.Announcement;
import coffer.node.peer.AddressBook;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.node.runtime.Folders;
import coffer.node.start.ClusterFolder;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Nodes that are decommissioned, dead or alive, and then left running or started again. */
@StartsCluster
@Timeout(400)
final class RemovedNodesIT {
  private static final byte[] BODY = new byte[300_000];

  @Test
  void removedNodesStayOutAndMembersStayIn(@TempDir Path data, @TempDir Path copies)
      throws Exception {
    try (var cluster = new JoinedNodes(data)) {
      var first = cluster.first();
      awaitHealthy(first, 1);
      first.stop();
      var snapshot = copies.resolve("alone");
      copy(data, snapshot);
      first.startAgain();
      var joined = cluster.join(JoinedNodes.ZONE, JoinedNodes.ZONE);
      var staying = joined.getFirst();
      var running = joined.getLast();
      awaitHealthy(first, 3);
      try (var s3 = staying.s3()) {
        s3.createBucket(b -> b.bucket("kept"));
        s3.putObject(b -> b.bucket("kept").key("object"), RequestBody.fromBytes(BODY));
      }

      if (Boolean.getBoolean("coffer.long")) {
        staying.stop();
        var added = cluster.join(JoinedNodes.ZONE).getFirst();
        staying.startAgain();
        awaitHealthy(staying, 4);
        added.stop();
        decommission(added, first);
        awaitHealthy(first, 3);
        assertRefusesToStart(added);
      }

      var rootKey = running.data().resolve(RootKeys.GENERATED_FILE);
      var onHost = rootKey.toRealPath();
      var stolen = Files.readAllBytes(rootKey);
      decommission(running, running);
      HealthPages.await(() -> listens(running), listening -> !listening);
      running.stop();
      assertRefusesToStart(running);
      assertFalse(VitalFile.exists(rootKey) || VitalFile.exists(onHost));
      assertFalse(VitalFile.exists(onHost.resolveSibling("root-credentials")));

      awaitHealthy(first, 2);
      PrivateFile.write(rootKey, stolen);
      assertCertificateIsUseless(running, first);
      // As a node that was down at its removal, or that an earlier release has removed.
      VitalFile.delete(running.data().resolve("fenced"));
      assertRefusesToStart(running);
      assertFalse(VitalFile.exists(rootKey));
      try (var s3 = first.s3()) {
        assertArrayEquals(
            BODY, s3.getObjectAsBytes(b -> b.bucket("kept").key("object")).asByteArray());
      }
      assertSnapshotRemovesNobody(first, snapshot, staying);
    }
  }

  /** The first node is a quorum by itself again, and has no row for the member. */
  private static void assertSnapshotRemovesNobody(
      StartedServer first, Path snapshot, StartedServer member) throws Exception {
    first.stop();
    Folders.delete(first.data());
    Files.move(snapshot, first.data());
    first.startAgain();
    // Time for the member to ask, and to find that it has no quorum of its own.
    Thread.sleep(Duration.ofSeconds(5));
    assertTrue(DataFolder.openUnlocked(member.data()).fenced().isEmpty());
    assertTrue(Files.exists(member.data().resolve(RootKeys.GENERATED_FILE)));
  }

  private static void copy(Path from, Path to) throws IOException, InterruptedException {
    assertEquals(
        0, new ProcessBuilder("cp", "-a", from.toString(), to.toString()).start().waitFor());
  }

  private static void awaitHealthy(StartedServer asked, int nodes) {
    JoinedNodes.await(
        asked,
        status ->
            status.healthy()
                && status.nodes().size() == nodes
                && status.groups().stream()
                    .allMatch(group -> group.voters().size() == Math.min(3, nodes)));
  }

  private static String id(StartedServer node) {
    return DataFolder.openUnlocked(node.data()).nodeId();
  }

  private static void decommission(StartedServer node, StartedServer through) {
    var said = Coffer.run("decommission", "--node", id(node), "--data", through.data().toString());
    assertTrue(said.endsWith("exit 0"), said);
  }

  private static boolean listens(StartedServer node) {
    try (var socket = new Socket("127.0.0.1", node.port())) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  private static void assertRefusesToStart(StartedServer node) {
    var refusal = assertThrows(StartException.class, node::startAgain).toString();
    assertTrue(refusal.contains("removed from its cluster"), refusal);
  }

  /** Calls as a removed node does that has not learned of its removal. */
  private static void assertCertificateIsUseless(StartedServer removed, StartedServer member) {
    var folder = DataFolder.openUnlocked(removed.data());
    var book = new AddressBook(folder.peers());
    var self = book.byId(id(removed)).orElseThrow().in(Member.State.ACTIVE);
    var called = book.byId(id(member)).orElseThrow();
    try (var rootKey = RootKeys.open(new RootKeySource.GeneratedFile(), removed.data())) {
      var authority =
          ClusterAuthority.open(ClusterFolder.tls(removed.data()), rootKey, Clock.systemUTC());
      var name = new NodeName(folder.clusterId(), self.zone(), self.nodeId());
      try (var calls =
          new HttpPeerCalls(
              PeerNetwork.SOCKETS, new NodeTls(authority, name, List.of(self.host())))) {
        for (var path :
            List.of("/status", "/index/region", "/chunks/held", "/snapshot/region", "/admin/v1")) {
          var refusal =
              assertThrows(
                  PeerException.class,
                  () -> calls.open(called, path, new byte[0], Duration.ofSeconds(20)));
          assertTrue(
              refusal instanceof PeerException.NotAdmitted
                  && refusal.getMessage().contains("not a member"),
              path + ": " + refusal);
        }
        var rejoin = Announcement.send(calls, self, folder.peers(), Duration.ofSeconds(1));
        assertThrows(CompletionException.class, rejoin.toCompletableFuture()::join);
      }
    }
  }
}
