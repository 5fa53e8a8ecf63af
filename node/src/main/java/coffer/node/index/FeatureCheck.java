package coffer.node.index;

import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The check that every node of the cluster can read a new form of row, and obeys it. The stored
 * {@link ClusterLevel} decides; nodes are asked only while it is too low.
 */
public final class FeatureCheck implements PeerHandler {
  /** Commit 3bcc319 asks for its features here, and 7904da4 has no such path. */
  public static final String PATH = "/features/";

  /** Buckets with documents, among them that of Object Lock, which leaders enforce. */
  static final String BUCKET_DOCUMENTS = "bucket-documents";

  /** Access points, which hold back the deletion of their buckets. */
  static final String ACCESS_POINTS = "access-points";

  /** Blobs with a file of their own, whose ids earlier releases refuse. */
  public static final String BLOB_FILES = "blob-files";

  /** Rotated root credentials, without which a node goes on accepting the old ones. */
  public static final String ROOT_CREDENTIALS = "root-credentials";

  /**
   * A rotated certificate authority, whose key file and join tokens earlier releases cannot read.
   */
  public static final String AUTHORITY_ROTATION = "authority-rotation";

  /** Imported access keys, whose policy and expiration earlier releases would ignore. */
  public static final String IMPORTED_KEYS = "imported-keys";

  /** Buckets that have ABAC or block SSE-C, which earlier releases would ignore. */
  static final String BUCKET_GUARDS = "bucket-guards";

  /** Records of accounts, without which a node serves one that is suspended. */
  public static final String ACCOUNTS = "accounts";

  /** Buckets with a quota, which leaders of earlier releases would not enforce. */
  static final String QUOTAS = "quotas";

  /** Versions with a given id, time and ETag, which earlier releases would store as new ones. */
  static final String IMPORTS = "imports";

  /** Notifications and replication, whose events leaders of earlier releases would not store. */
  public static final String EVENTS = "events";

  /** Rules with an IAM role, and sites that require encryption or name owners. */
  public static final String REPLICATION_GUARDS = "replication-guards";

  /** Batch jobs and the inventory of directory buckets, which earlier leaders would not run. */
  public static final String JOBS = "jobs";

  /** Retired key material, under which leaders of earlier releases would still commit writes. */
  public static final String KEY_STATE = "key-state";

  /** Re-encryption in place, whose calls and jobs earlier releases cannot read. */
  static final String REENCRYPTION = "reencryption";

  /** Writes with a given version id, for which an earlier leader would choose another one. */
  static final String PROMISED_VERSIONS = "promised-versions";

  /** Ended sessions, which earlier releases would go on accepting. */
  public static final String ENDED_SESSIONS = "ended-sessions";

  /** Cancelled decommissions, after which a leader of an earlier release would remove the node. */
  static final String STAYING = "staying";

  /** Zones that are being removed, in which an earlier leader would still create buckets. */
  public static final String ZONE_REMOVAL = "zone-removal";

  /** A group on chosen nodes, whose blobs an earlier release would take for orphans. */
  public static final String INDEX_NODES = "index-nodes";

  /**
   * Groups with five voters, which a leader of release 0.3.0 would reduce to three. It has no
   * level: the nodes of a group are asked.
   */
  public static final String FIVE_VOTERS = "five-voters";

  /** Answered with the node's level, in one byte. */
  private static final String LEVEL = "level";

  private static final Map<String, FeatureLevel> KNOWN =
      Map.ofEntries(
          Map.entry(BUCKET_DOCUMENTS, FeatureLevel.DOCUMENTS),
          Map.entry(ACCESS_POINTS, FeatureLevel.DOCUMENTS),
          Map.entry(BLOB_FILES, FeatureLevel.DOCUMENTS),
          Map.entry(ZONE_REMOVAL, FeatureLevel.REVOCATION),
          Map.entry(INDEX_NODES, FeatureLevel.INDEX_NODES),
          Map.entry(QUOTAS, FeatureLevel.PARTITIONS),
          Map.entry(ACCOUNTS, FeatureLevel.PARTITIONS),
          Map.entry(IMPORTED_KEYS, FeatureLevel.PARTITIONS),
          Map.entry(IMPORTS, FeatureLevel.PARTITIONS),
          Map.entry(EVENTS, FeatureLevel.PARTITIONS),
          Map.entry(ROOT_CREDENTIALS, FeatureLevel.PARTITIONS),
          Map.entry(AUTHORITY_ROTATION, FeatureLevel.REVOCATION),
          Map.entry(BUCKET_GUARDS, FeatureLevel.PARTITIONS),
          Map.entry(REPLICATION_GUARDS, FeatureLevel.JOBS),
          Map.entry(KEY_STATE, FeatureLevel.REVOCATION),
          Map.entry(JOBS, FeatureLevel.JOBS),
          Map.entry(REENCRYPTION, FeatureLevel.REVOCATION),
          Map.entry(PROMISED_VERSIONS, FeatureLevel.REVOCATION),
          Map.entry(STAYING, FeatureLevel.JOBS),
          Map.entry(ENDED_SESSIONS, FeatureLevel.JOBS));
  private static final int NOT_FOUND = 404;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BRIEF_TIMEOUT = Duration.ofSeconds(2);
  private static final byte[] NOTHING = {};

  @Override
  public CompletionStage<Answer> handle(Call call) {
    if (call.path().equals(LEVEL)) {
      var level = new byte[] {(byte) FeatureLevel.OWN.number()};
      return CompletableFuture.completedFuture(new Answer.Whole(level));
    }
    return CompletableFuture.completedFuture(
        KNOWN.containsKey(call.path()) || call.path().equals(FIVE_VOTERS)
            ? new Answer.Whole(NOTHING)
            : new Answer.Refused(NOT_FOUND, "no such feature"));
  }

  /** Completes if the node knows the feature. */
  public static CompletionStage<byte[]> ask(Member member, PeerCalls calls, String feature) {
    return calls.call(member, PATH + feature, NOTHING, TIMEOUT);
  }

  /** The level of a node; fails for one that is down, or has no feature at all. */
  static CompletionStage<Integer> levelOf(Member member, PeerCalls calls) {
    return ask(member, calls, LEVEL)
        .thenApply(answer -> Byte.toUnsignedInt(answer[0]))
        .exceptionallyCompose(
            failure ->
                isUnknown(failure)
                    ? ask(member, calls, BLOB_FILES)
                        .thenApply(has -> FeatureLevel.DOCUMENTS.number())
                    : CompletableFuture.failedStage(failure));
  }

  /**
   * Completes if the cluster may use the feature; fails with a sentence that names a node that
   * holds it back.
   *
   * @param others the members but this node
   * @param patience for a level that is about to rise
   */
  static CompletionStage<Void> require(
      String feature, ClusterLevel level, List<Member> others, PeerCalls calls, Duration patience) {
    var needed = Objects.requireNonNull(KNOWN.get(feature), feature);
    if (level.reached(needed)) {
      return feature.equals(EVENTS) || feature.equals(INDEX_NODES)
          ? requireOfThoseThatAnswer(others, calls, feature)
          : CompletableFuture.completedStage(null);
    }
    var levels = level.levels();
    var doubtful = others.stream().filter(each -> levels.of(each.nodeId()) < needed.number());
    var asked = require(doubtful.toList(), calls, feature);
    // A leader of commit 3bcc319 stores no level, so for its features the answers must do.
    return needed == FeatureLevel.DOCUMENTS
        ? asked
        : asked
            .thenCompose(all -> level.reachedWithin(needed, patience))
            .thenAccept(FeatureCheck::requireRisen);
  }

  /**
   * Development builds had the level before they had events or index nodes, and would lose data
   * without a word. A node that is down stands in nobody's way, as the level promises.
   */
  private static CompletionStage<Void> requireOfThoseThatAnswer(
      List<Member> others, PeerCalls calls, String feature) {
    return CompletableFuture.allOf(
        others.stream()
            .map(
                member ->
                    calls
                        .call(member, PATH + feature, NOTHING, BRIEF_TIMEOUT)
                        .exceptionally(failure -> unlessUnknown(member, failure))
                        .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private static byte[] unlessUnknown(Member member, Throwable failure) {
    if (isUnknown(failure)) {
      throw refusal(member, StageFailure.cause(failure));
    }
    return NOTHING;
  }

  /** Whether the failure of {@link #ask} says that the node lacks the feature. */
  public static boolean isUnknown(Throwable failure) {
    return PeerException.hasStatus(failure, NOT_FOUND);
  }

  private static void requireRisen(boolean risen) {
    if (!risen) {
      throw new StoreException(
          Failure.UNAVAILABLE,
          "The cluster has not stored the feature level of this configuration yet. Try again;"
              + " coffer status shows what holds it back.");
    }
  }

  /** Completes if all nodes know the feature; fails with a sentence that names one that may not. */
  static CompletionStage<Void> require(Iterable<Member> others, PeerCalls calls, String feature) {
    CompletionStage<Void> all = CompletableFuture.completedFuture(null);
    for (var member : others) {
      var asked =
          ask(member, calls, feature)
              .handle(
                  (answer, failure) -> {
                    if (failure != null) {
                      throw refusal(member, StageFailure.cause(failure));
                    }
                    return answer;
                  });
      all = all.thenCombine(asked, (done, answer) -> done);
    }
    return all;
  }

  private static StoreException refusal(Member member, Throwable failure) {
    boolean earlier =
        failure instanceof PeerException refused && refused.kind() == PeerException.Kind.REFUSED;
    return earlier
        ? new StoreException(
            Failure.NOT_SUPPORTED,
            "Node "
                + member.nodeId()
                + " runs an earlier release, which does not support this configuration. Upgrade all"
                + " nodes first.")
        : new StoreException(
            Failure.UNAVAILABLE,
            "Node "
                + member.nodeId()
                + " does not answer, and all nodes must support this configuration. Try again when"
                + " it is back.");
  }
}
