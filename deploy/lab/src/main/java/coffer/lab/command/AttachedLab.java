package coffer.lab.command;

import coffer.lab.Lab;
import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.ProcessList;
import coffer.lab.cluster.Reason;
import com.fasterxml.jackson.core.JsonFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/** A lab in this process, for a parent process: it ends with its standard input. */
record AttachedLab(LabFolder folder) {
  private static final int REMOVAL_ATTEMPTS = 50;
  private static final Duration REMOVAL_PAUSE = Duration.ofMillis(100);

  /** Starts the lab in its empty folder, prints a line about it, and returns only by a failure. */
  void run(LabShape shape, int port) throws IOException, InterruptedException {
    var parent = System.out;
    System.setOut(System.err);
    folder.add(ProcessHandle.current().pid());
    Runtime.getRuntime().addShutdownHook(new Thread(this::remove, "lab-removal"));
    Thread.ofPlatform().daemon().name("lab-parent").start(AttachedLab::exitWithInput);
    parent.println(description(Supervisor.start(folder.path(), port, shape)));
    parent.flush();
    new CountDownLatch(1).await();
  }

  private static void exitWithInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // That is an end too.
    }
    System.exit(0);
  }

  /** Other hooks end the nodes meanwhile, and a start that is under way may still write files. */
  private void remove() {
    for (int attempt = 1; ; attempt++) {
      try {
        if (new ProcessList(folder.path()).running().size() <= 1 || attempt == REMOVAL_ATTEMPTS) {
          FolderTree.delete(folder.path());
          return;
        }
      } catch (IOException failed) {
        if (attempt == REMOVAL_ATTEMPTS) {
          System.err.println("coffer lab: " + Reason.of(failed));
          return;
        }
      }
      LockSupport.parkNanos(REMOVAL_PAUSE.toNanos());
    }
  }

  private String description(Lab lab) throws IOException {
    var text = new StringWriter();
    try (var json = new JsonFactory().createGenerator(text)) {
      json.writeStartObject();
      json.writeStringField("endpoint", lab.endpoint().toString());
      json.writeStringField("region", lab.region());
      json.writeStringField("accessKeyId", lab.credentials().accessKeyId());
      json.writeStringField("secretAccessKey", lab.credentials().secretAccessKey());
      json.writeObjectFieldStart("zones");
      for (var zone : lab.zones()) {
        json.writeStringField(zone.name(), zone.endpoint().toString());
      }
      json.writeEndObject();
      json.writeNumberField("nodesPerZone", lab.topology().nodesPerZone());
      json.writeNumberField("drives", lab.topology().drives());
      json.writeStringField("folder", folder.path().toString());
      json.writeEndObject();
    }
    return text.toString();
  }
}
