package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.kms.ring.KeyState;
import coffer.node.cluster.status.ActivityText;
import coffer.node.rekey.NodeSteps.Action;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.node.rekey.Run.Stage;
import coffer.node.runtime.Count;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * One call that leads a retirement or a rekey, from wherever an earlier one has stopped. Blocks.
 */
final class Rekeying {
  /** After so many passes that leave no fewer dependents than before, the run gives up. */
  private static final int FRUITLESS_PASSES_MAX = 3;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int GARBAGE_POLLS_MAX = 60;
  private static final int PURGE_POLLS_MAX = 6 * 3600;
  private static final int POLLS_PER_NOTICE = 30;

  private final NodeSteps own;
  private final LeakedKeys keys;
  private final RootSecrets secrets;
  private final Leak leak;
  private final Reporter reporter;
  private final AllNodes nodes;
  private final Runs runs;
  private final Progress progress;

  /** The stored run as this call has last seen it. */
  private Optional<Run> stored = Optional.empty();

  Rekeying(NodeSteps own, RootSecrets secrets, Leak leak, Reporter reporter) {
    this.own = own;
    this.secrets = secrets;
    this.leak = leak;
    this.reporter = reporter;
    keys = own.keys();
    nodes = new AllNodes(reporter, leak, own.index()::directory);
    runs = new Runs(keys.ring());
    progress = new Progress(reporter);
  }

  /** Reports what {@link #run} would do, and changes nothing. */
  void preview() {
    var obstacle = prepare();
    if (hasMoved()) {
      reporter.send(Kind.COMPLETE.of(completion()));
      return;
    }
    keys.requireSafeTarget(leak);
    obstacle.map(Kind.OBSTACLE::of).ifPresent(reporter::send);
    var run = resumable();
    var findings = count(run);
    findings.report(reporter);
    reportManualSteps(run);
    if (obstacle.isEmpty()
        && findings.isEmpty()
        && run.filter(last -> last.stage() == Stage.COMPLETE).isPresent()) {
      conclude();
      return;
    }
    workingAccessKeys(run).report(reporter);
    var message =
        "dry run: nothing was changed. To re-encrypt or move: %s, %s"
            .formatted(
                Count.of(findings.dependents(), "dependent"), ActivityText.size(findings.bytes()));
    reporter.send(
        new RekeyEvent(Kind.INCOMPLETE, message, findings.dependents(), findings.bytes()));
  }

  void run() {
    var obstacle = prepare();
    if (obstacle.isPresent()) {
      throw AdminException.conflict(obstacle.get());
    }
    if (hasMoved()) {
      finish(new Findings());
      return;
    }
    keys.requireSafeTarget(leak);
    rotate();
    // These are as urgent as the objects, which may take days.
    reportManualSteps(stored);
    // An open upload takes no further part until it is under the new material.
    pass(Action.REENCRYPT_UPLOADS);
    if (leak.isOfRootKey()) {
      secrets.renewAuthority().get().forEach(reporter::send);
    }
    var left = reencrypt();
    var targetArn = leak.targetArn();
    if (left.isEmpty() && targetArn != null) {
      disableKey(targetArn);
      left = reencrypt();
    }
    progress.report();
    finish(left);
  }

  /** Whether an earlier call has completed this move, and the old key is still out of use. */
  private boolean hasMoved() {
    var targetArn = leak.targetArn();
    return targetArn != null
        && stored
            .filter(run -> run.stage() == Stage.COMPLETE && targetArn.equals(run.disabledFor()))
            .isPresent()
        && keys.of(leak).stream().noneMatch(key -> key.state() == KeyState.ENABLED)
        && count(stored).isEmpty();
  }

  private void finish(Findings left) {
    left.report(reporter);
    // What has been re-encrypted is protected even if other objects cannot be.
    if (erase() && left.isEmpty()) {
      reach(Stage.COMPLETE);
      conclude();
    } else {
      reporter.send(
          new RekeyEvent(
              Kind.INCOMPLETE,
              "the old key material still opens data: remove the obstacles, and repeat the command",
              left.dependents(),
              left.bytes()));
    }
  }

  /** Ends a run whose objects are safe. A leaked access key would still read them all. */
  private void conclude() {
    // Afterwards no node lacks a deactivation.
    nodes.synchronize();
    var working = workingAccessKeys(stored);
    working.report(reporter);
    if (working.isEmpty()) {
      reporter.send(Kind.COMPLETE.of(completion()));
    } else {
      reporter.send(
          Kind.INCOMPLETE.of(
              "the objects are re-encrypted, but access keys that the old root key opened still"
                  + " work: replace them, and check with --dry-run"));
    }
  }

  private Findings workingAccessKeys(Optional<Run> run) {
    return leak.isOfRootKey()
        ? secrets.workingAccessKeys(
            run.map(Run::startedMillis).orElse(Long.MAX_VALUE), own.clock().millis())
        : new Findings();
  }

  /** Checks that all nodes answer. Returns what has to be done to the root key first. */
  private Optional<String> prepare() {

    var standings = nodes.synchronize().values();
    stored = runs.find(leak);
    var fingerprint = own.rootKey().fingerprint();
    if (!leak.isOfRootKey()) {
      return Optional.empty();
    }
    if (standings.stream()
        .anyMatch(node -> node.rotating() || !node.rootKey().equals(fingerprint))) {
      return Optional.of(
          "the rotation of the root key is not finished: see coffer root-key status");
    }
    return own.rootKey().earlier().isEmpty()
        ? Optional.of(
            "the root key was never replaced, and would open the new secrets too: run coffer"
                + " root-key rotate first")
        : Optional.empty();
  }

  /**
   * A root key has one run, which can be verified again. A KMS key can leak any number of times.
   */
  private Optional<Run> resumable() {
    return stored.filter(
        run ->
            leak.isOfRootKey()
                ? run.rootKey().equals(own.rootKey().fingerprint())
                : run.stage() != Stage.COMPLETE);
  }

  private void rotate() {
    if (resumable().isPresent()) {
      step(
          "continuing the run that began at "
              + Instant.ofEpochMilli(stored.orElseThrow().startedMillis()));
    } else {
      long now = own.clock().millis();
      store(
          new Run(
              Stage.ROTATING,
              own.rootKey().fingerprint(),
              keys.importedMaterials(leak),
              null,
              now,
              now));
    }
    if (stored.orElseThrow().stage() == Stage.ROTATING) {
      // All nodes must have stopped rewrapping before there is new material to rewrap to.
      nodes.synchronize();
      if (leak.isOfRootKey()) {
        reporter.send(secrets.renewCredentials().get());
      }
      step("new material for " + Count.of(keys.rotateGenerated(leak), "key"));
    }
    reach(Stage.REENCRYPTING);
    keys.retireImported(keys.exposure(leak, stored));
  }

  /** Returns what the last count has found. */
  private Findings reencrypt() {
    step("counting the dependents in all accounts");
    var left = count(stored);
    var failures = new Findings();
    long fewest = left.dependents();
    for (int fruitless = 0; left.dependents() > 0 && fruitless < FRUITLESS_PASSES_MAX; ) {
      progress.expect(left);
      failures = pass(Action.REENCRYPT);
      left = count(stored);
      if (left.dependents() >= fewest) {
        fruitless++;
        pause();
      }
      fewest = Math.min(fewest, left.dependents());
    }
    if (left.dependents() > 0) {
      if (failures.isEmpty()) {
        failures.add(Kind.OBSTACLE.of("clients keep writing or renaming objects under the key"));
      }
      failures.report(reporter);
    }
    return left;
  }

  /** Returns the failures. */
  private Findings pass(Action action) {
    var failures = new Findings();
    nodes.inEachGroup(
        action,
        event -> {
          if (event.event() == Kind.PROGRESS) {
            progress.add(event);
          } else {
            failures.add(event);
          }
        });
    return failures;
  }

  private Findings count(Optional<Run> run) {
    var findings = new Findings();
    nodes.inEachGroup(run.isPresent() ? Action.COUNT : Action.PREVIEW, findings::add);
    var keyArn = leak.keyArn();
    if (keyArn != null && leak.targetArn() == null) {
      keys.exposure(leak, run).obstacle(keyArn).map(Kind.OBSTACLE::of).ifPresent(findings::add);
    }
    return findings;
  }

  /** Clients can name the key in their requests, so only this keeps new objects away from it. */
  private void disableKey(String targetArn) {
    store(stored.orElseThrow().disablingFor(targetArn));
    keys.of(leak).forEach(keys::disable);
    step("disabled " + leak.keyArn());
  }

  /** Returns whether no file of any node has the replaced ciphertext and keys any more. */
  private boolean erase() {
    reach(Stage.ERASING);
    step("erasing the old ciphertext on all nodes");
    long latestClock =
        nodes.synchronize().values().stream()
            .mapToLong(NodeSteps.Standing::nowMillis)
            .max()
            .orElseThrow();
    var erasures = own.index().erasures();
    long purge = erasures.requestPurge().toCompletableFuture().join();
    return await(GARBAGE_POLLS_MAX, () -> nodes.onEachNode(Action.COLLECT_GARBAGE, latestClock))
        && await(1, () -> nodes.onEachNode(Action.ERASE_BLOBS, 0))
        && await(
            PURGE_POLLS_MAX,
            () -> {
              var findings = new Findings();
              erasures
                  .pendingPurge(purge)
                  .forEach(
                      pending ->
                          findings.add(
                              Kind.OBSTACLE.of(
                                  "the index of node %s is not erased yet: %s"
                                      .formatted(pending.node(), pending.waitsFor()))));
              return findings;
            });
  }

  /** Repeats a step until it finds no obstacle, and returns whether it has come to that. */
  private boolean await(int pollsMax, Supplier<Findings> poll) {
    for (int polls = 1; ; polls++) {
      var obstacles = poll.get();
      if (obstacles.isEmpty() || polls == pollsMax) {
        obstacles.report(reporter);
        return obstacles.isEmpty();
      }
      if (polls % POLLS_PER_NOTICE == 0) {
        step("waiting: " + obstacles.first());
        // This ends the wait if a node has gone down.
        nodes.synchronize();
      }
      pause();
    }
  }

  private void reportManualSteps(Optional<Run> run) {
    if (leak.isOfRootKey()) {
      secrets
          .forPeople(keys.exposure(leak, run), run.map(Run::startedMillis).orElse(Long.MAX_VALUE))
          .forEach(reporter::send);
    } else if (leak.targetArn() != null) {
      keys.of(leak).stream()
          .flatMap(key -> keys.aliases(key).stream())
          .forEach(alias -> reporter.send(Kind.MANUAL.of("point " + alias + " to the new key")));
    }
    reporter.send(
        Kind.MANUAL.of(
            "have applications encrypt again what they have encrypted through the KMS API"));
    reporter.send(
        Kind.MANUAL.of(
            "afterwards make a new backup in a new place, and destroy the old backups and disk"
                + " copies"));
  }

  private String completion() {
    if (leak.isOfRootKey()) {
      return "no object or working access key depends on what the root keys before %s opened. The manual steps remain"
          .formatted(own.rootKey().fingerprint());
    }
    return leak.targetArn() == null
        ? "no object depends on the old material of " + leak.keyArn()
        : "no object depends on " + leak.keyArn() + ", which is disabled";
  }

  private void reach(Stage stage) {
    store(stored.orElseThrow().at(stage, own.clock().millis()));
  }

  private void store(Run run) {
    runs.replace(leak, stored, run);
    stored = Optional.of(run);
    own.index().regionCaughtUp().toCompletableFuture().join();
  }

  private void step(String message) {
    reporter.send(Kind.STEP.of(message));
  }

  private void pause() {
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    reporter.requireOpen();
  }
}
