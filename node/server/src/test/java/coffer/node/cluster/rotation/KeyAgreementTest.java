package coffer.node.cluster.rotation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.cluster.rotation.PeerKeys.Known;
import coffer.node.cluster.rotation.PeerKeys.Peer;
import coffer.node.cluster.rotation.PeerKeys.Silent;
import coffer.node.config.StartException;
import coffer.node.index.FakeCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node concludes from the root keys of the others. */
final class KeyAgreementTest {
  private final RootKey old = RootKeyRotation.generate();
  private final RootKey next = RootKeyRotation.generate();
  private final Peer unrotated = node(old, old, Stage.DONE);
  private final Peer waiting = node(next, old, Stage.WAITING);
  private final Peer rewrapping = node(next, next, Stage.REWRAPPING);

  private static Peer node(RootKey present, RootKey shared, Stage stage) {
    return new Known("node 1", new KeyStanding(present.fingerprint(), shared.fingerprint(), stage));
  }

  private static PeerKeys peers(Peer... peers) {
    return new PeerKeys(List.of(peers));
  }

  @Test
  void newKeyIsSharedOnlyWhenNoNodeMayLackIt() {
    for (var other : List.of(unrotated, new Silent("node 2"))) {
      assertFalse(peers(waiting, other).allHave(next.fingerprint()), other.toString());
    }
    assertTrue(peers(waiting, waiting).allHave(next.fingerprint()));
    assertTrue(peers(rewrapping, new Silent("node 2")).allHave(next.fingerprint()));
  }

  @Test
  void nodeThatMissedTheRotationIsRefusedOnceOthersWrapUnderTheNewKey() {
    assertEquals(Optional.empty(), peers(waiting, new Silent("node 2")).refusal(old));
    assertTrue(peers(rewrapping).refusal(old).orElseThrow().contains("--new-key"));
  }

  @Test
  void nodesThatHaveAnsweredAreAskedInTurnAndSilentOnesAlways() {
    var others = List.of(FakeCluster.member(1), FakeCluster.member(2), FakeCluster.member(3));
    var rounds = new PeerRounds();
    assertEquals(others, rounds.next(others));
    rounds.record(others, peers(unrotated, new Silent("node 2"), waiting));
    assertEquals(List.of(others.get(1), others.get(0)), rounds.next(others));
    assertEquals(List.of(others.get(1), others.get(2)), rounds.next(others));
  }

  @Test
  void onlyTheKeyOfARotatedNodeFits() {
    KeyReplacement.requireFit(next, old, peers(waiting, new Silent("node 2")));
    assertThrows(
        StartException.class,
        () -> KeyReplacement.requireFit(RootKeyRotation.generate(), old, peers(waiting)));
  }
}
