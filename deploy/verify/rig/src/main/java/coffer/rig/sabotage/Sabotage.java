package coffer.rig.sabotage;

import coffer.rig.sabotage.Action.CallInstead;
import coffer.rig.sabotage.Action.ChangeResult;
import coffer.rig.sabotage.Action.DoNothing;
import coffer.rig.sabotage.Action.ZeroArgument;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The bugs that can be planted into methods of Coffer or of its Raft log. Under the given faults, a
 * run must detect each of them by the given check.
 */
public enum Sabotage {
  /** Log entries are acknowledged before they are durable. */
  LOG_NOT_FLUSHED(
      "org.apache.ratis.server.raftlog.segmented.BufferedWriteChannel",
      "flush",
      new DoNothing(),
      "kill-all",
      Check.HEALING),

  /** Chunks are acknowledged before they are durable. */
  CHUNKS_NOT_FORCED(
      "coffer.node.storage.journal.JournalFile",
      "force",
      new DoNothing(),
      "power-loss-all",
      Check.HEALING),

  /** Writes to the index are acknowledged before a quorum has the entry. */
  ACKNOWLEDGED_BEFORE_QUORUM(
      "coffer.node.index.log.raft.RatisLog",
      "propose",
      new ChangeResult("completedStage"),
      "kill-leader",
      Check.LINEARIZABILITY),

  /** A leader that was cut off continues to answer reads. */
  STALE_READ(
      List.of(
          new Edit(
              "coffer.node.index.log.raft.RatisLog",
              "readBarrier",
              new ChangeResult("completedStage")),
          new Edit(
              "org.apache.ratis.server.impl.LeaderStateImpl",
              "checkLeadership",
              new CallInstead("always"))),
      "isolate-leader",
      180,
      Check.LINEARIZABILITY),

  /** If-Match and If-None-Match are ignored. */
  FORGOTTEN_CONDITION(
      "coffer.node.index.record.Conditions",
      "check",
      new DoNothing(),
      "none",
      Check.LINEARIZABILITY),

  /** A delete is acknowledged, but not applied. */
  LOST_DELETE(
      "coffer.node.index.decision.ObjectDecisions",
      "delete",
      new ChangeResult("withoutChanges"),
      "none",
      Check.LINEARIZABILITY),

  /** A listing omits a key. */
  LISTING_LEAVES_OUT(
      "coffer.node.index.decision.Listings",
      "objects",
      new ChangeResult("withoutMiddle"),
      "none",
      Check.LINEARIZABILITY),

  /** A completed upload lacks its last part. */
  LAST_PART_LOST(
      "coffer.node.index.decision.CompleteDecision",
      "listedParts",
      new ChangeResult("withoutLast"),
      "none",
      Check.WHOLE_BODIES),

  /** A disabled KMS key still opens data keys. */
  KMS_DISABLE_IGNORED(
      "coffer.kms.key.KeyStateRules",
      "requireEnabled",
      new DoNothing(),
      "kms-disable",
      Check.DISABLED_KEYS),

  /** All segments of a stream are encrypted with the same nonce. */
  NONCE_REUSED(
      "coffer.kms.envelope.SegmentCipher",
      "run",
      new CallInstead("oneNonce"),
      "none",
      Check.REPEATED_CIPHERTEXT),

  /** Segments are stored in plaintext. */
  PLAINTEXT_STORED(
      "coffer.kms.envelope.SegmentCipher",
      "run",
      new CallInstead("copy"),
      "none",
      Check.CLEAR_VALUES),

  /** Reads return the first chunk of a blob in place of any other. */
  WRONG_CHUNK(
      "coffer.node.storage.disk.ChunkStore", "read", new ZeroArgument(1), "none", Check.ERRORS),

  /** A repeated call is applied again. */
  REPEATED_CALL_APPLIED(
      List.of(
          new Edit(
              "coffer.node.index.group.BatchDecision", "answered", new ChangeResult("nothing"))),
      "slow-link,loss,cut-one-way",
      180,
      Check.LINEARIZABILITY),

  /** Missing replicas are never copied. */
  LOST_REPAIR(
      "coffer.node.storage.repair.Repairs", "build", new DoNothing(), "wipe", Check.REPLICAS),

  /** Only one replica of each chunk is stored. */
  ONE_COPY(
      List.of(
          new Edit("coffer.node.peer.placement.Placement", "ranked", new ChangeResult("first")),
          new Edit("coffer.node.peer.placement.Layout", "copiesOf", new ChangeResult("first")),
          // Otherwise the nodes would refuse these writes themselves.
          new Edit("coffer.node.storage.write.QuorumCheck", "require", new DoNothing())),
      "none",
      20,
      Check.REPLICAS),
  /** Lost shards are computed wrongly. Their drives must refuse them, so the loss stays. */
  WRONG_REBUILD(
      "coffer.node.storage.erasure.ReedSolomon",
      "of",
      new ChangeResult("withWrongFactors"),
      "drive-lost",
      Check.HEALING),
  /** Parity is computed wrongly, with checksums to match. */
  WRONG_PARITY(
      "coffer.node.storage.erasure.ReedSolomon",
      "encoding",
      new ChangeResult("withWrongFactors"),
      "none",
      Check.REPLICAS);

  /**
   * A modification of the product.
   *
   * @param method name of the methods to modify
   */
  record Edit(String className, String method, Action action) {
    String internalName() {
      return className.replace('.', '/');
    }
  }

  /** The checks that detect bugs. */
  public enum Check {
    LINEARIZABILITY("each key is a linearizable register"),
    WHOLE_BODIES("every value read is whole"),
    CLEAR_VALUES("no value stands in the clear on a disk"),
    REPEATED_CIPHERTEXT("no two segments of a value share a nonce"),
    DISABLED_KEYS("a disabled KMS key opens and makes nothing"),
    REPLICAS("replicas are byte-identical"),
    ERRORS("after healing the SDK's retries hide every error"),
    /** Nodes that have lost acknowledged writes notice this and do not become healthy. */
    HEALING("the cluster heals");

    private final String finding;

    Check(String finding) {
      this.finding = finding;
    }

    /** Returns the name of the check in a verdict. */
    public String finding() {
      return finding;
    }
  }

  private final List<Edit> edits;
  private final String faults;
  private final int seconds;
  private final Check detectedBy;

  Sabotage(String className, String method, Action action, String faults, Check detectedBy) {
    this(
        List.of(new Edit(className, method, action)),
        faults,
        faults.equals("none") ? 20 : 45,
        detectedBy);
  }

  Sabotage(List<Edit> edits, String faults, int seconds, Check detectedBy) {
    this.edits = edits;
    this.faults = faults;
    this.seconds = seconds;
    this.detectedBy = detectedBy;
  }

  /** Returns the name on the command line, for example {@code stale-read}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<Edit> edits() {
    return edits;
  }

  /** Returns the faults under which the bug has an effect. */
  public String faults() {
    return faults;
  }

  /** Returns the duration of a run, in seconds; longer for bugs that rarely have an effect. */
  public int seconds() {
    return seconds;
  }

  /** Whether it has an effect only where blobs are coded. */
  public boolean needsShards() {
    return this == WRONG_REBUILD || this == WRONG_PARITY;
  }

  public Check detectedBy() {
    return detectedBy;
  }

  /**
   * @throws IllegalArgumentException for an unknown name
   */
  public static Sabotage of(String word) {
    return Arrays.stream(values())
        .filter(bug -> bug.word().equals(word))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown bug " + word));
  }
}
