package coffer.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.admin.AdminRecord;
import coffer.admin.AdminRoute;
import coffer.node.peer.FolderSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the admin API's client and socket, with operations of their own. */
@SuppressWarnings("NullAway.Init") // by JUnit
final class AdminSocketTest {
  record Word(String text, int times) {}

  private static final AdminRoute<Word, Word> ECHO =
      AdminRoute.get("echo", "GetEcho", Word.class, Word.class);
  private static final AdminRoute<Word, Word> REPEAT =
      AdminRoute.post("repeat", "Repeat", Word.class, Word.class).stream();

  @TempDir Path data;
  private final List<AdminRecord> records = new CopyOnWriteArrayList<>();
  private final AdminApi api =
      new AdminApi(
          "000000000000",
          new AdminNodes.Standalone(new AdminNode("0123456789abcdef", "zone", "", "")),
          records::add);
  private final CountDownLatch ended = new CountDownLatch(1);
  private AdminSocket socket;
  private AdminClient client;

  @BeforeEach
  void listen() {
    api.add(ECHO, (word, call) -> word);
    api.addStream(
        REPEAT,
        (word, call, lines) -> {
          for (int count = 0; count < word.times(); count++) {
            lines.accept(new Word(word.text(), count));
          }
          if (word.text().equals("fail")) {
            throw AdminException.conflict("it failed");
          }
          if (word.text().equals("wait")) {
            call.awaitEnd();
            ended.countDown();
          }
        });
    socket = AdminSocket.listen(data, api, FolderSocket::listen).orElseThrow();
    client = AdminClient.ofFolder(data);
  }

  @AfterEach
  void close() throws IOException {
    api.close();
    socket.close();
  }

  @Test
  void carriesAnyTextAndRecordsTheUser() throws IOException {
    var word = new Word("a b+c&d=é\n%", 3);
    assertEquals(word, client.on("zone/01234567").call(ECHO, word));
    assertEquals(
        Files.getOwner(data).getName(), records.getFirst().caller().identity().get("userName"));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("admin.sock"))));
  }

  @Test
  void streamsAllLinesInOrder() {
    var seen = new ArrayList<Integer>();
    client.follow(REPEAT, new Word("line", 5_000), word -> seen.add(word.times()));
    assertEquals(IntStream.range(0, 5_000).boxed().toList(), seen);
  }

  @Test
  void streamThatFailsSaysSoAfterItsLines() {
    for (int lines : List.of(0, 2)) {
      var seen = new ArrayList<Word>();
      var failure =
          assertThrows(
              AdminException.class,
              () -> client.follow(REPEAT, new Word("fail", lines), seen::add));
      assertEquals(new AdminException.Body(409, "Conflict", "it failed"), failure.body());
      assertEquals(lines, seen.size());
    }
  }

  @Test
  void silentStreamEndsWhenItsClientLeaves() throws InterruptedException {
    var seen = new ArrayList<Word>();
    client.follow(REPEAT, new Word("wait", 1), seen::isEmpty, seen::add);
    assertTrue(ended.await(10, TimeUnit.SECONDS));
  }

  @Test
  void streamFailsWhenTheNodeStops() {
    var failure =
        assertThrows(
            AdminException.class,
            () -> client.follow(REPEAT, new Word("wait", 1), word -> api.close()));
    assertEquals("the node is stopping", failure.getMessage());
  }

  @Test
  void folderWithoutASocketIsUnreachable() throws IOException {
    socket.close();
    assertEquals(
        AdminException.UNREACHABLE,
        assertThrows(AdminException.class, () -> client.call(AdminApi.NODES)).code());
  }
}
