package coffer.node.cluster.rotation;

import coffer.kms.ring.KeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a running cluster node in a rotation. It wraps under the new key once all members
 * have that, and rewraps the key ring once all wrap under it. Nodes learn this by asking each
 * other; no node coordinates, and what one has answered stays true.
 */
public final class RotationWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RotationWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration ADMISSION_PAUSE = Duration.ofSeconds(10);

  private final DataFolder folder;
  private final RootKey rootKey;
  private final PeerCalls calls;
  private final InstantSource clock;
  private final Workers workers;
  private final PeerRounds rounds = new PeerRounds();
  private boolean closed;

  public RotationWatch(
      DataFolder folder, RootKey rootKey, PeerCalls calls, InstantSource clock, Workers workers) {
    this.workers = workers.group();
    this.folder = folder;
    this.rootKey = rootKey;
    this.calls = calls;
    this.clock = clock;
  }

  /**
   * Asks the last known members whether this node has missed a rotation, as a folder has that was
   * put back from a copy. The result waits for them, and throws {@link StartException} if so.
   */
  public Runnable admission() {
    var answers = PeerKeys.ask(folder.peers(), folder.nodeId(), calls);
    return () -> {
      var refusal = answers.join().refusal(rootKey);
      if (refusal.isPresent()) {
        throw new StartException(refusal.get());
      }
    };
  }

  /**
   * Starts watching.
   *
   * @param restart restarts the node, which one that has missed a rotation refuses
   */
  public void start(IndexNode index, Runnable restart) {
    workers.every(PAUSE, "rotating the root key", () -> advance(index));
    workers.every(
        ADMISSION_PAUSE,
        "checking for missed root keys",
        () -> somePeers(index).refusal(rootKey).ifPresent(why -> restart.run()));
  }

  private PeerKeys somePeers(IndexNode index) {
    var asked = rounds.next(index.members().orElseThrow().others());
    var answers = PeerKeys.ask(asked, folder.nodeId(), calls).join();
    rounds.record(asked, answers);
    return answers;
  }

  private PeerKeys peers(IndexNode index) {
    return PeerKeys.ask(index.members().orElseThrow().all(), folder.nodeId(), calls).join();
  }

  private void advance(IndexNode index) {
    var stage = rootKey.rotation().stage();
    // Only current rows name all members.
    if (stage.reaches(Stage.REWRAPPED) || !caughtUp(index)) {
      return;
    }
    var peers = peers(index);
    var key = rootKey.fingerprint();
    if (stage == Stage.WAITING && peers.allHave(key)) {
      reach(Stage.REWRAPPING);
      LOG.info("all nodes have the root key {}; sessions under the old one are revoked", key);
    } else if (stage == Stage.REWRAPPING
        && peers.allReach(key, Stage.REWRAPPING)
        && caughtUp(index)
        && rewrap(index.keyRing())) {
      reach(Stage.REWRAPPED);
      LOG.info("all secrets are under the root key {}; restart this node once more", key);
    }
  }

  private static boolean caughtUp(IndexNode index) {
    return index.caughtUp().handle((done, failure) -> failure == null).toCompletableFuture().join();
  }

  /** Returns whether nothing was left to do. Every node tries, and one write of each row wins. */
  private boolean rewrap(KeyRing ring) {
    var secrets = new RingSecrets(rootKey);
    boolean done = true;
    for (var scanned : ring.scan("")) {
      var row = ring.read(scanned.id()).orElse(scanned);
      var value = secrets.renewed(row, clock).value();
      if (!Arrays.equals(value, row.value())) {
        done = false;
        ring.write(List.of(new KeyRing.Write(row.id(), row.version(), value)))
            .toCompletableFuture()
            .join();
      }
    }
    return done;
  }

  /** Not after the close, when the folder may be that of a command. */
  private synchronized void reach(Stage stage) {
    if (closed) {
      throw new IllegalStateException("the node is shutting down");
    }
    try {
      RootKeyRotation.reach(stage, rootKey, folder.path());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public Responder responder() {
    return PeerKeys.STANDING.answerNow((_, _) -> KeyStanding.of(rootKey));
  }

  @Override
  public synchronized void close() {
    closed = true;
    workers.interrupt();
  }
}
