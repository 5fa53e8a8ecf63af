package coffer.node.object.filesystem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListQuery;
import coffer.store.object.WriteCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FileTreeTest {
  private static final Bucket BUCKET =
      new Bucket(
          "files-ext-s3alias",
          BucketKind.GENERAL_PURPOSE,
          "fsx:files",
          "000000000000",
          "us-east-1",
          Optional.empty(),
          Optional.empty(),
          Instant.EPOCH,
          BucketConfiguration.INITIAL,
          1);

  @TempDir Path folder;

  private Path shared;
  private FileTree tree;

  @BeforeEach
  void open() throws IOException {
    shared = Files.createDirectory(folder.resolve("shared"));
    Files.writeString(folder.resolve("secret"), "outside");
    tree = new FileTree(shared);
  }

  @AfterEach
  void close() {
    tree.close();
  }

  private ObjectInfo put(String key, String content) throws IOException {
    return put(key, content, WriteCondition.NONE);
  }

  private ObjectInfo put(String key, String content, WriteCondition condition) throws IOException {
    var file = tree.own().entry("tmp-test");
    Files.writeString(file, content);
    var record = FileRecord.of("etag-" + content, Map.of("x-amz-meta-a", "b"), Optional.empty());
    return tree.commit(key, file, record, condition);
  }

  private Optional<String> read(String key) throws IOException {
    return tree.file(key, (path, attributes) -> Files.readString(path));
  }

  @Test
  void filesAreObjects() throws IOException {
    var put = put("a/b/é.txt", "one");
    assertEquals("one", Files.readString(shared.resolve("a/b/é.txt")));
    assertEquals(put, tree.info("a/b/é.txt").orElseThrow());
    assertEquals(Map.of("x-amz-meta-a", "b"), put.headers());
    assertEquals(Optional.of("one"), read("a/b/é.txt"));
    assertEquals("etag-two", put("a/b/é.txt", "two").etag());
    assertTrue(tree.delete("a/b/é.txt", WriteCondition.NONE));
    assertFalse(tree.delete("a/b/é.txt", WriteCondition.NONE));
  }

  @Test
  void changesByOtherProgramsGiveNewEtags() throws IOException {
    var before = put("a", "one");
    Files.writeString(shared.resolve("a"), "other");
    var after = tree.info("a").orElseThrow();
    assertEquals(5, after.size());
    assertFalse(after.etag().equals(before.etag()));
    assertEquals(before.headers(), after.headers());
  }

  /** Neither a link nor what lies behind it exists, whether at the end of a key or on the way. */
  @Test
  void linksLeadNowhere() throws IOException {
    Files.createSymbolicLink(shared.resolve("file"), folder.resolve("secret"));
    Files.createSymbolicLink(shared.resolve("up"), folder);
    Files.createSymbolicLink(shared.resolve("within"), shared);
    put("real", "x");
    for (var key : List.of("file", "up/secret", "up/", "within/real")) {
      assertEquals(Optional.empty(), tree.info(key), key);
      assertEquals(Optional.empty(), read(key), key);
      assertFalse(tree.delete(key, WriteCondition.NONE), key);
      assertEquals(
          Failure.INVALID_REQUEST,
          assertThrows(
                  StoreException.class,
                  () -> put(key.endsWith("/") ? key + "new" : key, "overwritten"))
              .failure(),
          key);
    }
    assertEquals("outside", Files.readString(folder.resolve("secret")));
    assertEquals(List.of("real"), keys("", "", 10));
  }

  /** Opening a pipe would block until somebody writes to it. */
  @Test
  void pipesAndDevicesAreNotOpened() throws Exception {
    var made = new ProcessBuilder("mkfifo", shared.resolve("pipe").toString()).inheritIO().start();
    assertTrue(made.waitFor(10, TimeUnit.SECONDS));
    Assertions.assertTimeoutPreemptively(
        Duration.ofSeconds(10),
        () -> {
          assertEquals(Optional.empty(), tree.info("pipe"));
          assertEquals(Optional.empty(), tree.info("pipe/x"));
          assertEquals(Optional.empty(), tree.info("pipe/"));
          assertEquals(List.of(), keys("", "", 10));
          assertThrows(StoreException.class, () -> put("pipe", "x"));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../secret",
        "a/../../secret",
        "..",
        ".",
        "/",
        "/etc/passwd",
        "a//b",
        "./a",
        ".coffer/x",
        "a\0b",
        ".coffer/"
      })
  void keysThatAreNoPathsHaveNoObjects(String key) throws IOException {
    assertEquals(Optional.empty(), tree.info(key));
    assertEquals(
        Failure.INVALID_ARGUMENT,
        assertThrows(StoreException.class, () -> put(key, "x")).failure());
    assertEquals(0, shared.toFile().list().length - 1);
  }

  /** A directory that is replaced by a link while it is in use stays the same directory. */
  @Test
  void openDirectoryIsNotExchanged() throws IOException {
    put("a/b", "inside");
    try (var root = OpenDirectory.of(shared);
        var opened = root.enter("a")) {
      Files.move(shared.resolve("a"), shared.resolve("moved"));
      Files.createSymbolicLink(shared.resolve("a"), folder);
      assertEquals("inside", opened.file("b", (path, attributes) -> Files.readString(path)));
      Files.writeString(opened.entry("c"), "new");
    }
    assertEquals("new", Files.readString(shared.resolve("moved/c")));
  }

  @Test
  void conditionsAreChecked() throws IOException {
    var absent =
        new WriteCondition(
            Optional.empty(),
            true,
            java.util.OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    put("a", "one", absent);
    assertEquals(
        Failure.CONDITION_FAILED,
        assertThrows(StoreException.class, () -> put("a", "two", absent)).failure());
    assertEquals(Optional.of("one"), read("a"));
    assertFalse(Files.exists(tree.own().entry("tmp-test")));
  }

  private List<String> keys(String prefix, String delimiter, int limit) throws IOException {
    var all = new ArrayList<String>();
    var after = "";
    while (true) {
      var page = tree.list(new ListQuery(BUCKET, prefix, delimiter, after, limit, false));
      page.objects().forEach(object -> all.add(object.key()));
      page.commonPrefixes().forEach(common -> all.add(common + "*"));
      assertTrue(page.objects().size() + page.commonPrefixes().size() <= limit);
      if (page.next().isEmpty()) {
        return all;
      }
      after = page.next().get();
    }
  }

  /** {@code a.b} comes before {@code a/}, which comes before {@code a0}. */
  @ParameterizedTest
  @CsvSource({"1", "2", "3", "100"})
  void listsInTheOrderOfKeys(int limit) throws IOException {
    for (var key : List.of("a0", "a/z", "a/b/c", "a.b", "é", "z", "a-1", "a-2")) {
      put(key, "x");
    }
    tree.createDirectory("empty/", WriteCondition.NONE);
    assertEquals(
        List.of("a-1", "a-2", "a.b", "a/b/c", "a/z", "a0", "empty/", "z", "é"),
        keys("", "", limit));
    assertEquals(List.of("a/b/c", "a/z"), keys("a/", "", limit));
    assertEquals(List.of("a/b/c"), keys("a/b", "", limit));
    assertEquals(List.of(), keys("x", "", limit));
    assertEquals(
        List.of("a-1", "a-2", "a.b", "a/*", "a0", "empty/*", "z", "é").stream().sorted().toList(),
        keys("", "/", limit).stream().sorted().toList());
    assertEquals(List.of("a/z", "a/b/*"), keys("a/", "/", 100));
    assertEquals(List.of("a-*", "a.b", "a/b/c", "a/z", "a0", "empty/", "z", "é"), keys("", "-", 1));
  }

  @Test
  void directoriesWithFilesStay() throws IOException {
    tree.createDirectory("d/", WriteCondition.NONE);
    assertEquals(0, tree.info("d/").orElseThrow().size());
    put("d/x", "x");
    assertTrue(tree.delete("d/", WriteCondition.NONE));
    assertEquals(Optional.of("x"), read("d/x"));
    tree.delete("d/x", WriteCondition.NONE);
    tree.delete("d/", WriteCondition.NONE);
    assertFalse(Files.exists(shared.resolve("d")));
  }

  @Test
  void filesLeftByACrashAreRemoved() throws IOException {
    var used = tree.own().newFile();
    Files.writeString(used, "x");
    new FileTree(shared).close();
    assertTrue(Files.exists(used), "another one serves the directory");
    Files.createDirectory(shared.resolve(".coffer/upload-" + "0".repeat(48)));
    tree.close();
    tree = new FileTree(shared);
    try (var left = Files.list(shared.resolve(".coffer"))) {
      assertEquals(List.of("lock"), left.map(file -> file.getFileName().toString()).toList());
    }
  }
}
