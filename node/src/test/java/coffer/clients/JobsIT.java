package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batch jobs on a standalone node. */
@Tag("slow")
final class JobsIT {
  @Test
  void jobsWorkThroughUnmodifiedClients(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.embeddedWithGuest(folder)) {
      var output = new PythonScript("test_jobs.py").run(server, server.endpoint());
      assertTrue(output.contains("Ran "), output);
      operatorCancelsASuspendedJob("--data=" + server.data());
    }
  }

  /** The script leaves some jobs unconfirmed. */
  private static void operatorCancelsASuspendedJob(String store) throws Exception {
    var listed = Coffer.launch("job", "list", store);
    var row = Pattern.compile("([-0-9a-f]{36}) +([0-9]{12}) .* Suspended ").matcher(listed);
    assertTrue(row.find(), listed);
    var id = row.group(1);
    var cancelled = Coffer.run("job", "cancel", id, store);
    assertTrue(cancelled.contains("is Cancelled"), cancelled);
    assertFalse(Coffer.run("job", "list", store).contains(id));
    assertTrue(Coffer.run("job", "list", "--account", row.group(2), store).contains(id));
    assertTrue(Coffer.run("job", "cancel", id, store).contains("no unfinished job"));
  }

  @Test
  void jobSurvivesAKill(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.start(slowPace(folder))) {
      interrupted("start", server);
      server.killAndRestartEmbedded();
      interrupted("check", server);
      double counted = 0;
      for (var node : server.withCompanions()) {
        counted += node.metric("coffer_job_tasks_total");
      }
      // In a cluster, the job may have run on a node that was not killed.
      int most = server.withCompanions().size() > 1 ? 3000 : 2999;
      assertTrue(counted > 0 && counted <= most, "counted after the kill: " + counted);
      interrupted("cancel", server);
    }
  }

  /** The option with which a job runs 512 tasks in a second. */
  static String slowPace(Path folder) throws Exception {
    return "--config=" + Files.writeString(folder.resolve("slow.conf"), "repair.cap = 16 MiB\n");
  }

  static void interrupted(String phase, StartedServer server) throws Exception {
    new PythonScript("interrupted_job.py", Map.of(), List.of(phase)).run(server, server.endpoint());
  }
}
