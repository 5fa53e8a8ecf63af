package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.logfile.Rotation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of a log with one copy, as a search finds it after various losses. */
final class AuditCopiesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final String GAP = "gap";

  @TempDir private Path home = Path.of("");
  @TempDir private Path mirror = Path.of("");
  private final Map<String, AuditShelf> shelves = new HashMap<>();

  @BeforeEach
  void open() {
    shelves.put("home", AuditShelf.ofWriter(home, "n"));
    shelves.put("mirror", AuditShelf.ofMirror(mirror, "n", () -> true));
  }

  @AfterEach
  void close() {
    shelves.values().forEach(AuditShelf::close);
  }

  /** Each call of ten records or more fills a file. */
  private void write(int from, int to, int keptFiles) throws IOException {
    var rotation = new Rotation(1500, Duration.ZERO, keptFiles);
    var file = home.resolve("audit.log");
    try (var writer = new AuditWriter(file, new byte[32], rotation, Long.MAX_VALUE, () -> START)) {
      var records = new ArrayList<byte[]>();
      for (int i = from; i < to; i++) {
        records.add(
            "{\"eventID\":\"%03d\",\"eventTime\":\"%s\",\"recipientAccountId\":\"000000000001\"}"
                .formatted(i, START.plusSeconds(i))
                .getBytes(StandardCharsets.UTF_8));
      }
      writer.append(records);
    }
  }

  private AuditCopier copier() {
    var survey = AuditSurvey.of(shelves).toCompletableFuture().join();
    return new AuditCopier(shelves.get("mirror"), shelves, survey);
  }

  private void copy() throws IOException {
    copier().review("mirror", START.plusSeconds(500));
    copier().copy("mirror", _ -> true);
  }

  private void loseHome() throws IOException {
    shelves.remove("home").close();
    copy();
  }

  /** Oldest first. */
  private List<String> find(int first, int last) {
    long start = START.getEpochSecond();
    var query = new AuditQuery(Set.of("000000000001"), List.of(), start + first, start + last, 4);
    var trail = new AuditTrail(() -> Map.copyOf(shelves), "1");
    var found = new ArrayList<String>();
    Optional<String> token = Optional.empty();
    do {
      var page =
          trail.lookUp(query, token, false, START.plusSeconds(900)).toCompletableFuture().join();
      page.events().forEach(one -> found.add(one.name().equals(AuditGap.NAME) ? GAP : one.id()));
      token = page.token();
    } while (token.isPresent());
    return found.reversed();
  }

  /**
   * The ids from the first number to before the second, from the third to the fourth, and so on.
   */
  private static List<String> ids(int... ranges) {
    var ids = new ArrayList<String>();
    for (int at = 0; at < ranges.length; at += 2) {
      IntStream.range(ranges[at], ranges[at + 1]).mapToObj("%03d"::formatted).forEach(ids::add);
    }
    return ids;
  }

  @Test
  void copyOutlivesTheOriginalAndSaysWhatItMayLack() throws IOException {
    for (int[] range : new int[][] {{0, 3}, {3, 20}, {20, 22}, {22, 25}}) {
      write(range[0], range[1], 0);
      copy();
    }
    write(25, 27, 0);
    assertEquals(ids(0, 27), find(0, 1000));
    loseHome();
    assertEquals(Stream.concat(ids(0, 25).stream(), Stream.of(GAP)).toList(), find(0, 1000));
    assertEquals(ids(0, 24), find(0, 23));
    assertEquals(List.of(GAP), find(26, 26));
    assertEquals(List.of(), find(501, 1000));
  }

  @Test
  void logWithoutACopyIsMissed() throws IOException {
    write(0, 3, 0);
    copier().review("mirror", START);
    loseHome();
    assertEquals(List.of(GAP), find(0, 1));
  }

  @Test
  void emptiedFolderFailsTheSearch() throws IOException {
    write(0, 3, 0);
    copy();
    Files.delete(home.resolve("audit-id"));
    var failed = assertThrows(CompletionException.class, () -> find(0, 1000));
    assertInstanceOf(AuditIncompleteException.class, failed.getCause());
  }

  /** The original may be shorter than its copy at the next round, or longer. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void recordsOutliveARollbackOfTheOriginal(int later) throws IOException {
    write(0, 2, 0);
    var log = Files.readAllBytes(home.resolve("audit.log"));
    var head = Files.readAllBytes(home.resolve("audit-head"));
    write(2, 5, 0);
    copy();
    Files.write(home.resolve("audit.log"), log);
    Files.write(home.resolve("audit-head"), head);
    write(100, 100 + later, 0);
    copy();
    assertEquals(ids(0, 5, 100, 100 + later), find(0, 1000));
    loseHome();
    assertEquals(ids(0, 5, 100, 100 + later), find(0, 1000).subList(0, 5 + later));
  }

  @Test
  void copyFollowsOnlyDeletionsThatTheWriterMeant() throws IOException {
    for (int from = 0; from < 45; from += 15) {
      write(from, from + 15, 2);
      copy();
    }
    Files.delete(AuditFiles.full(home.resolve("audit.log")).getFirst());
    copy();
    assertEquals(ids(15, 45), find(0, 1000).stream().filter(id -> !id.equals(GAP)).toList());
  }

  @Test
  void prunedFilesAreNotCopiedAgain() throws IOException {
    write(0, 15, 0);
    write(15, 30, 0);
    copy();
    new AuditCopies(mirror).prune(1);
    copy();
    loseHome();
    assertEquals(List.of(GAP), find(0, 5));
    assertEquals(ids(16, 29), find(16, 28));
  }

  @Test
  void keepersAreInAnotherZoneIfThereIsOne() {
    var zones = Map.of("a", "1", "b", "1", "c", "1", "d", "2");
    var keepers = new AuditKeepers(zones);
    for (var node : zones.keySet()) {
      assertNotEquals(zones.get(node), zones.get(keepers.of(node).orElseThrow()));
      assertEquals(2, keepers.ofEnded(node).stream().map(zones::get).distinct().count());
    }
    assertEquals(Optional.of("b"), new AuditKeepers(Map.of("a", "1", "b", "1")).of("a"));
    assertEquals(Optional.empty(), new AuditKeepers(Map.of("a", "1")).of("a"));
  }
}
