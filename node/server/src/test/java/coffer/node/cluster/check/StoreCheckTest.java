package coffer.node.cluster.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.GroupRows;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.Doubts;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check through the node {@code a}, while only {@code b} and {@code c} hold the objects. */
final class StoreCheckTest implements FakePeerCalls {
  private static final String FINDING =
      "the row of bucket photos is damaged, so none of its objects is served";

  private final Set<String> behind = new HashSet<>();
  private final List<String> asked = new ArrayList<>();
  private IndexRows objects;

  @BeforeEach
  void damageBucket(@TempDir Path folder) {
    objects = new IndexRows(folder);
    var changes = new RowChanges().put(RowKeys.bucket("photos"), new byte[] {1});
    objects.apply(new LogPosition(1, 1), changes.encode());
  }

  @AfterEach
  void closeRows() {
    objects.close();
  }

  @Test
  void oneIndexNodeChecksTheGroup() throws IOException {
    assertEquals(List.of(FINDING), gaps(null));
    assertEquals(List.of("b"), asked);
  }

  @Test
  void indexNodeThatIsBehindIsPassedOver() throws IOException {
    behind.add("b");
    assertEquals(List.of(FINDING), gaps("photos"));
    assertEquals(List.of("b", "c"), asked);
  }

  @Test
  void groupWithoutCurrentReplicaIsReportedAsGap() throws IOException {
    behind.addAll(List.of("b", "c"));
    assertEquals(
        List.of(
            "cannot check the buckets of the group objects: no node with a current replica"
                + " answers"),
        gaps(null));
  }

  @Test
  void directoryBucketNeedsNoIndexNode() throws IOException {
    assertEquals(List.of(), gaps("photos--z--x-s3"));
    assertEquals(List.of(), asked);
  }

  @Test
  void replicaThatIsBeingFilledIsNotTakenForTheGroup(@TempDir Path folder) throws IOException {
    try (var empty = new IndexRows(folder)) {
      var filling = new GroupRows("objects", new Scope.Region(), empty, () -> Doubts.NONE);
      assertEquals(List.of(FINDING), gaps(null, filling));
    }
  }

  private List<String> gaps(@Nullable String bucket, GroupRows... own) throws IOException {
    var gaps = new ArrayList<String>();
    checkOn("a", List.of(own))
        .run(
            new Question.Check(bucket, false),
            event -> {
              if (event instanceof CheckEvent.Gap(var reason)) {
                gaps.add(reason);
              }
            });
    return gaps;
  }

  private StoreCheck checkOn(String node, List<GroupRows> rows) {
    var group = new GroupDirectory.Group("objects", new Scope.Region(), Set.of("b", "c"));
    var map =
        new ClusterMap(
            new Seen(node).all(), Set.of(), Map.of(), new GroupDirectory(List.of(group)));
    CompletionStage<Void> barrier =
        behind.contains(node)
            ? CompletableFuture.failedStage(new IllegalStateException("behind"))
            : CompletableFuture.completedStage(null);
    return new StoreCheck(
        rows,
        null,
        _ -> false,
        ClusterView.of(new Seen(node), () -> map),
        Optional.of(new StoreCheck.Peers(this, () -> barrier)),
        Optional.empty());
  }

  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout) {
    asked.add(to.nodeId());
    var rows = new GroupRows("objects", new Scope.Region(), objects, () -> Doubts.NONE);
    var responder = checkOn(to.nodeId(), List.of(rows)).responder();
    var answer =
        Responders.handle(List.of(responder), Responders.SOME_NODE, path, body)
            .toCompletableFuture()
            .join();
    if (!(answer instanceof Answer.Streamed(var writer))) {
      throw PeerException.of(((Answer.Refused) answer).refusal(), "");
    }
    var out = new ByteArrayOutputStream();
    try {
      writer.writeTo(out);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return new ByteArrayInputStream(out.toByteArray());
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  /** The members as one of them sees them. */
  private record Seen(String node) implements Members {
    @Override
    public Member self() {
      return byId(node).orElseThrow();
    }

    @Override
    public List<Member> all() {
      return Stream.of("a", "b", "c")
          .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
          .toList();
    }
  }
}
