package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.TagSet;
import coffer.store.replication.Destination;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a scan sends of one key. */
final class ComparisonTest {
  private static final Instant TIME = Instant.parse("2026-01-01T00:00:00.123Z");
  private static final Destination TO = new Destination("other", "copy");
  private static final ReplicationRule RULE =
      new ReplicationRule(
          "all",
          true,
          1,
          "",
          Map.of(),
          true,
          TO,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private final Comparison comparison =
      new Comparison(new ReplicationConfiguration(List.of(RULE)), RULE);

  private static ListedVersion here(String id, String state) {
    var headers = Map.of(ReplicationState.HEADER, state);
    var info =
        new ObjectInfo(
            "k",
            1,
            "etag-" + id,
            TIME,
            headers,
            ObjectEncryption.SSE_S3,
            Optional.empty(),
            Optional.of(id),
            List.of());
    return new ListedVersion("k", id, false, TIME, Optional.of(info));
  }

  private static ListedVersion marker(String state) {
    return new ListedVersion("k", "m", true, TIME, Optional.empty(), Optional.of(state));
  }

  private static Version there(String id, String tags) {
    var state = Optional.of(new State(TagSet.ofHeader(tags), ObjectLock.NONE));
    return new Version(
        "k", id, false, false, TIME, "etag-" + id, 1, state, Optional.empty(), Optional.empty());
  }

  private static List<String> shown(List<Task> tasks) {
    return tasks.stream()
        .map(
            task ->
                task.need()
                    + " "
                    + task.versionId()
                    + task.candidate().map(like -> " like " + like.id()).orElse(""))
        .toList();
  }

  @Test
  void cofferGetsEveryVersionThatIsMissingOrDiffers() {
    var done = "other/copy=COMPLETED";
    var here =
        List.of(
            here("1", done),
            here("2", done),
            here("3", done),
            here("4", "other/copy=FAILED"),
            marker(""));
    var there = List.of(there("1", ""), there("3", "a=b"), there("4", ""), there("own", ""));
    assertEquals(
        List.of("MISSING 2", "STALE 3", "STALE 4", "MISSING m"),
        shown(comparison.withCoffer(here, there)));
  }

  @Test
  void plainStoreHasAVersionOnlyUnderItsRecordedId() {
    var here =
        List.of(
            here("1", ""),
            here("2", "other/copy=FAILED"),
            here("3", "other/copy=COMPLETED other/copy@1"));
    assertEquals(
        List.of("MISSING 1", "MISSING 2"),
        shown(comparison.withPlainStore(here, true, List.of(there("1", "")), false)));
    assertEquals(
        List.of("MISSING 1", "MISSING 2 like 2", "HIDDEN 3"),
        shown(
            comparison.withPlainStore(here, true, List.of(there("1", ""), there("2", "")), false)));
    assertEquals(
        List.of("STALE 3"),
        shown(
            comparison.withPlainStore(
                here.subList(2, 3), false, List.of(there("1", "a=b"), there("2", "")), false)));
  }

  @Test
  void markerThatWasSentGoesAgainOnlyAboveAnObject() {
    var marker = marker("other/copy=COMPLETED");
    assertEquals(List.of(), comparison.withPlainStore(List.of(marker), true, List.of(), false));
    assertEquals(
        List.of("HIDDEN m"),
        shown(comparison.withPlainStore(List.of(marker), true, List.of(there("1", "")), false)));
    assertEquals(
        List.of("MISSING 1", "FOLLOWS m"),
        shown(comparison.withPlainStore(List.of(here("1", ""), marker), true, List.of(), false)));
  }

  @Test
  void afterDropsOnlyPendingVersionsAreSent() {
    var here =
        List.of(
            here("1", ""),
            here("2", "other/copy=PENDING"),
            here("3", "third/copy=PENDING"),
            here("4", "REPLICA"));
    var third =
        new ReplicationRule(
            "third",
            false,
            2,
            "",
            Map.of(),
            true,
            new Destination("third", "copy"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    var besideThird = new Comparison(new ReplicationConfiguration(List.of(RULE, third)), RULE);
    assertEquals(List.of("CREATED 2"), shown(besideThird.pending(here)));
    assertEquals(
        List.of("CREATED 2", "CREATED 3"), shown(comparison.pending(here)), "its rule is gone");
  }

  @Test
  void replicasAreSelectedAndMarkersOfLifecycleAreNot() {
    assertTrue(comparison.selects(here("1", "REPLICA")));
    assertTrue(comparison.selects(marker("")));
    assertFalse(comparison.selects(marker("LIFECYCLE")));
  }
}
