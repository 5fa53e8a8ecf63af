package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.storage.ClockRoutes;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.admin.storage.DecommissionRoutes.Subject;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.admin.storage.StopRoutes;
import coffer.node.client.SignedClient;
import coffer.node.cluster.layout.LayoutRequest.NewNode;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * A node of a coded cluster dies: it waits in maintenance, goes out, and is removed. Then the other
 * nodes are managed through one of them.
 */
@StartsCluster
@Timeout(400)
final class LayoutIT {
  private static final int[] SIZES = {40_000, 700_000, 3_000_000};
  private static final int OBJECTS = 6;
  private static final Duration OUT_AFTER = Duration.ofSeconds(5);

  @Test
  void deadNodeIsRebuiltOnTheOthersAndRemoved(@TempDir Path folder) throws Exception {
    var config =
        Files.writeString(
            folder.resolve("coffer.conf"), "repair.out-after = " + OUT_AFTER.toSeconds() + "s");
    try (var cluster = new JoinedNodes(folder.resolve("data"), "--config=" + config);
        var s3 = cluster.first().s3()) {
      var first = cluster.first();
      var second = cluster.join(ZONE, ZONE).getFirst();
      var dying = cluster.joinProcess();
      var data = first.data().toString();
      var dead = DataFolder.openUnlocked(dying.data()).nodeId();
      assertSays(Coffer.launch("maintenance", "start", "--all", "--data", data), "all nodes until");
      var formed =
          await(
              first,
              status ->
                  status.healthy()
                      && layout(status).absent().isEmpty()
                      && layout(status).places(dead));
      assertEquals("2+2", layout(formed).scopes().getFirst().code());
      s3.createBucket(b -> b.bucket("coded"));
      for (int number = 0; number < OBJECTS; number++) {
        var key = "" + number;
        s3.putObject(b -> b.bucket("coded").key(key), RequestBody.fromBytes(bytes(number)));
      }
      assertSays(
          Coffer.launch("layout", "apply", "--code", "4+2", "--data", data),
          "only 4 drives",
          "exit 1");

      dying.kill();
      assertSays(
          Coffer.run("layout", "apply", "--code", "off", "--data", data),
          "3 copies",
          "to move: ",
          "applied",
          "exit 0");
      Thread.sleep(OUT_AFTER.plusSeconds(4));
      var waiting = StatusPage.ask(second.endpoint());
      assertTrue(layout(waiting).places(dead), StatusPage.text(waiting));
      assertTrue(reports(waiting, "NODES_IN_MAINTENANCE"), StatusPage.text(waiting));

      assertSays(Coffer.run("maintenance", "end", "--all", "--data", data), "no node is in");
      var rebuilt =
          await(
              second,
              status ->
                  !layout(status).places(dead)
                      && status.underReplicated() == 0
                      && Long.valueOf(0).equals(status.blobs().lost()));
      assertEquals(Map.of("NODES_DOWN", 1L), HealthPages.conditions(rebuilt));
      assertTrue(reports(rebuilt, "NODES_OUT"), StatusPage.text(rebuilt));
      assertEquals(Optional.of(1L), new HealthPages(second.endpoint()).metric("coffer_nodes_out"));

      try (var admin = remote(second)) {
        admin.call(DecommissionRoutes.START, new Subject(dead));
        assertRefused(
            "does not answer", () -> admin.call(DecommissionRoutes.CANCEL, new Subject(dead)));
      }
      // From the dead node's own folder, by the name that the status prints.
      assertSays(
          Coffer.run("decommission", "--node", name(dying), "--data", dying.data().toString()),
          "has left",
          "exit 0");
      assertEquals(3, await(first, ClusterStatus::healthy).nodes().size());
      cancelDecommission(first, second);
      replaceDrive(first, second, folder);
      askAboutTheRest(first, second);
      for (int number = 0; number < OBJECTS; number++) {
        var key = "" + number;
        assertArrayEquals(
            bytes(number), s3.getObjectAsBytes(b -> b.bucket("coded").key(key)).asByteArray());
      }
    }
  }

  private static void cancelDecommission(StartedServer asked, StartedServer leaving) {
    var id = DataFolder.openUnlocked(leaving.data()).nodeId();
    try (var admin = remote(asked)) {
      var finish = new DecommissionRoutes.Finish(id, true);
      assertRefused("is not leaving", () -> admin.call(DecommissionRoutes.FINISH, finish));
      admin.call(DecommissionRoutes.START, new Subject(name(leaving)));
      await(asked, _ -> admin.call(DecommissionRoutes.PROGRESS, new Subject(id)).left() == 0);
      assertSays(
          Coffer.run("decommission", "--node", name(leaving), "cancel", "--data=" + asked.data()),
          "stays in the cluster",
          "exit 0");
      assertRefused("was cancelled", () -> admin.call(DecommissionRoutes.FINISH, finish));
      assertRefused(
          "is not leaving", () -> admin.call(DecommissionRoutes.CANCEL, new Subject(finish.id())));
    }
    await(
        leaving,
        status ->
            status.healthy()
                && layout(status).places(id)
                && status.groups().stream().allMatch(group -> group.voters().contains(id)));
  }

  private static void replaceDrive(StartedServer asked, StartedServer owner, Path folder)
      throws Exception {
    var disk = folder.resolve("disk");
    var add = new DriveRoutes.Add(disk.toString());
    try (var admin = remote(asked)) {
      var there = admin.on(name(owner));
      assertRefused("no such folder", () -> there.call(DriveRoutes.ADD, add));
      assertSays(
          Coffer.run("drive", "add", add.folder(), "--node", name(owner), "--data=" + asked.data()),
          "no such folder");
      assertRefused(
          "absolute path", () -> there.call(DriveRoutes.ADD, new DriveRoutes.Add("disk")));
      Files.createDirectory(disk);
      var old = Objects.requireNonNull(there.call(DriveRoutes.ADD, add).subject()).id();
      Files.move(disk, folder.resolve("unmounted"));
      await(asked, status -> reports(status, "DRIVES_OUT_OF_SERVICE"));

      var fresh = Files.createDirectory(folder.resolve("fresh")).toString();
      var keys =
          Map.of(
              "AWS_ACCESS_KEY_ID", StartedServer.ACCESS_KEY,
              "AWS_SECRET_ACCESS_KEY", StartedServer.SECRET);
      var url = "--url=" + asked.endpoint();
      assertSays(Coffer.launch(keys, "drive", "replace", add.folder(), url), "name it with --node");
      assertSays(
          Coffer.launch(keys, "drive", url, "replace", old, fresh, "--force"),
          fresh + " is serving",
          "exit 0");
      assertEquals(fresh, there.call(DriveRoutes.LIST).drives().getLast().folder());
      await(asked, ClusterStatus::healthy);
    }
  }

  /** The other operations, each through one node for another. */
  private static void askAboutTheRest(StartedServer asked, StartedServer other) {
    var name = name(other);
    Function<String, String> run =
        line -> Coffer.run((line + " --node " + name + " --data=" + asked.data()).split(" "));
    assertSays(run.apply("check --deep"), OBJECTS + " objects checked", "0 unreadable", "exit 0");
    assertSays(run.apply("pace --repair-floor 1.5MiB/s"), name + " (changed)", "floor 1.5 MiB/s");
    assertSays(run.apply("quarantine --json list"), "\"paused\":false", "exit 0");
    assertSays(run.apply("quarantine resume"), "the sweep is not paused");
    assertSays(run.apply("clock confirm --json"), "{\"node\":\"" + name, "exit 0");
    assertSays(run.apply("maintenance start --for 1h"), name + " until", "exit 0");
    assertSays(run.apply("maintenance end --json"), "{\"maintenance\":[]}");
    try (var admin = remote(asked)) {
      var yesterday = new ClockRoutes.Confirm(System.currentTimeMillis() - 86_400_000);
      assertRefused("but yours says", () -> admin.call(ClockRoutes.CONFIRM, yesterday));
      var node = new StopRoutes.Subject(StopRoutes.Kind.NODE, name, null, false);
      await(asked, _ -> admin.call(StopRoutes.OK_TO_STOP, node).ok());
      var zone = new StopRoutes.Subject(StopRoutes.Kind.ZONE, ZONE, null, false);
      assertFalse(admin.call(StopRoutes.OK_TO_STOP, zone).ok());
      var plan = new LayoutRoutes.Plan(null, List.of(), List.of(new NewNode(ZONE, 1L << 40, 2)));
      assertEquals(4, admin.call(LayoutRoutes.PLAN, plan).nodes().size());
    }
  }

  private static AdminClient remote(StartedServer node) {
    var keys =
        new SignedClient.Keys(StartedServer.ACCESS_KEY, StartedServer.SECRET, Optional.empty());
    return AdminClient.of(
        new SignedClient(node.endpoint(), StartedServer.REGION, () -> keys, Optional.empty()));
  }

  private static String name(StartedServer node) {
    return ZONE + "/" + DataFolder.openUnlocked(node.data()).nodeId().substring(0, 8);
  }

  private static void assertRefused(String reason, Executable call) {
    assertSays(String.valueOf(assertThrows(AdminException.class, call).getMessage()), reason);
  }

  private static byte[] bytes(int number) {
    return Bytes.of(number, SIZES[number % SIZES.length]);
  }

  private static boolean reports(ClusterStatus status, String name) {
    return status.conditions().stream().anyMatch(condition -> condition.name().equals(name));
  }

  private static LayoutStatus layout(ClusterStatus status) {
    return Objects.requireNonNull(status.layout());
  }

  private static void assertSays(String output, String... words) {
    for (var word : words) {
      assertTrue(output.contains(word), word + " is not in:\n" + output);
    }
  }
}
