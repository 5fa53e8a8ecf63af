package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rotation of a cluster's root key, one node after the other, with the {@link LeakProof}. */
@StartsCluster
@Timeout(600)
final class ClusterRotationIT {

  @Test
  void nodesServeWithDifferentKeysAndFinishOnceAllHaveTheNewOne(
      @TempDir Path data, @TempDir Path backups) throws Exception {
    var clock = new ShiftedClock();
    try (var cluster = new JoinedNodes(data, clock)) {
      cluster.join(ZONE, ZONE);
      await(
          cluster.first(),
          status ->
              status.healthy()
                  && status.groups().stream().allMatch(group -> group.voters().size() == 3));
      DamagedIndexBackupIT.damagedTableIsTakenFromAnotherNode(cluster.first(), backups);
      await(cluster.first(), ClusterStatus::healthy);
      var folders = cluster.all().stream().map(StartedServer::data).toList();
      try (var proof = new LeakProof(cluster.first(), folders, backups.resolve("leaked"))) {
        rotate(cluster.all());
        proof.rekeyClosesTheLeak();
        proof.deletionErasesTheKey(clock);
      }
      ClusterAdminSteps.anyNodeForwardsAndTheSocketNeedsNoQuorum(cluster);
    }
  }

  private static void rotate(List<StartedServer> nodes) throws Exception {
    var folders = nodes.stream().map(node -> new RotatedFolder(node.data())).toList();
    var newKey = Optional.of(folders.getFirst().keyFile());
    try (var first = nodes.get(0).s3();
        var last = nodes.get(2).s3()) {
      Encrypted.fill(first, "before-rotation");
      nodes.get(0).stop();
      var old = folders.getFirst().secrets();
      folders.getFirst().rotate(Optional.empty());
      nodes.get(0).startAgain();

      Encrypted.fill(first, "during-rotation");
      Encrypted.assertFilled(last, "during-rotation");
      var session = Encrypted.session(nodes.get(0).endpoint());
      assertTrue(Encrypted.isValid(session, nodes.get(2).endpoint()));
      assertTrue(folders.getFirst().status().contains("stop it and rotate it"));

      nodes.get(1).stop();
      assertThrows(StartException.class, () -> folders.get(1).rotate(Optional.empty()));
      folders.get(1).rotate(newKey);
      nodes.get(2).stop();
      folders.get(2).rotate(newKey);
      JoinedNodes.startAgain(nodes.subList(1, 3));
      await(
          nodes.get(0),
          status -> folders.stream().allMatch(of -> of.status().contains("this node: its log")));

      assertFalse(Encrypted.isValid(session, nodes.get(0).endpoint()));
      assertTrue(
          Encrypted.isValid(Encrypted.session(nodes.get(0).endpoint()), nodes.get(2).endpoint()));
      for (var node : nodes) {
        node.stop();
        var folder = new RotatedFolder(node.data());
        folder.rotate(Optional.empty());
        folder.assertNoneLeft(old);
      }
      JoinedNodes.startAgain(nodes);
      await(nodes.get(0), ClusterStatus::healthy);

      Stream.of("before-rotation", "during-rotation")
          .forEach(bucket -> Encrypted.assertFilled(last, bucket));
      assertTrue(folders.getLast().status().endsWith("the rotation is finished"));
    }
  }
}
