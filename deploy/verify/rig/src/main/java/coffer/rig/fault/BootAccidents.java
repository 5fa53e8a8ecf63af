package coffer.rig.fault;

import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.Operator.Exit;
import coffer.lab.cluster.RootClient;
import coffer.rig.check.Finding;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The faults that start a node with a wrong data folder. What belongs there waits beside the folder
 * meanwhile, and is put back unless the node has refilled it from its peers.
 */
final class BootAccidents {
  /** One length for the journal, and one for a file of its own. */
  private static final List<Integer> OBJECT_BYTES = List.of(64 << 10, 600 << 10);

  /** The time that a node may take to note in one part how far the others have got. */
  private static final Duration NOTED = Duration.ofSeconds(2);

  private static final int WRITE_ATTEMPTS = 30;
  private static final Duration WRITE_PAUSE = Duration.ofSeconds(1);

  private final LocalCluster cluster;
  private final Operator operator;
  private final Consumer<String> log;
  private final Conduct conduct = new Conduct("a node refuses or refills a wrong part");
  private final Map<String, Path> otherStores = new HashMap<>();

  BootAccidents(LocalCluster cluster, Consumer<String> log) {
    this.cluster = cluster;
    this.operator = new Operator(cluster);
    this.log = log;
  }

  Finding finding() {
    return conduct.finding();
  }

  /** Creates the file or folder that takes the place of a right one. */
  private interface Replacement {
    void create(Path right, Path place) throws IOException;
  }

  void partMissing(Fault fault) throws IOException, InterruptedException {
    startWithout(fault, (right, place) -> {});
  }

  void partEmpty(Fault fault) throws IOException, InterruptedException {
    startWithout(fault, BootAccidents::createEmpty);
  }

  void partOlder(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var copies = emptyFolder(node, "older");
    stop(fault);
    try {
      for (var name : part(fault).names()) {
        FolderTree.copy(cluster.data(node).resolve(name), copies.resolve(name));
      }
    } finally {
      cluster.restart(node);
    }
    writeThrough(node);
    Thread.sleep(NOTED);
    startWithout(fault, (right, place) -> Files.move(copies.resolve(right.getFileName()), place));
  }

  void partForeign(Fault fault) throws IOException, InterruptedException {
    var other = otherStore(fault.targets().getFirst());
    startWithout(
        fault, (right, place) -> FolderTree.copy(other.resolve(right.getFileName()), place));
  }

  /** Starts a node that knows its store on an empty folder, and then on its own. */
  void emptyMount(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var status = MonitoringPage.STATUS.read(cluster.network().endpoint(node));
    var store = new JsonMapper().readTree(status).path("cluster").asText();
    conduct.countAccident();
    if (store.isEmpty()) {
      conduct.add(fault.toString(), List.of("its status has no id of the store"));
      return;
    }
    var data = cluster.data(node);
    var right = emptyFolder(node, "aside").resolve("data");
    stop(fault);
    Files.move(data, right);
    try {
      createEmpty(right, data);
      judge(fault, BootRule.EMPTY_MOUNT, () -> operator.startAsPartOf(node, store));
    } finally {
      putBack(node, right, data);
    }
    judgeReturn(fault, operator.startAsPartOf(node, store));
  }

  private void startWithout(Fault fault, Replacement replacement)
      throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var data = cluster.data(node);
    var aside = emptyFolder(node, "aside");
    var rule = BootRule.of(cluster.nodesByZone(), fault.kind(), part(fault));
    stop(fault);
    conduct.countAccident();
    boolean serves = false;
    try {
      for (var name : part(fault).names()) {
        Files.move(data.resolve(name), aside.resolve(name));
        replacement.create(aside.resolve(name), data.resolve(name));
      }
      serves = judge(fault, rule, () -> operator.start(node));
    } finally {
      for (var name : serves ? List.<String>of() : part(fault).names()) {
        putBack(node, aside.resolve(name), data.resolve(name));
      }
    }
    FolderTree.delete(aside);
    if (!serves) {
      judgeReturn(fault, operator.start(node));
    }
  }

  private interface Start {
    Optional<Exit> run() throws IOException, InterruptedException;
  }

  /** Starts the node; true if it serves and may do so. */
  private boolean judge(Fault fault, BootRule rule, Start start)
      throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var before = FolderListing.of(cluster.data(node));
    Optional<Exit> exit;
    try {
      exit = start.run();
    } catch (IOException hangs) {
      conduct.add(fault.toString(), List.of(String.valueOf(hangs.getMessage())));
      return false;
    }
    var written =
        exit.isEmpty()
            ? List.<String>of()
            : FolderListing.of(cluster.data(node)).changedSince(before);
    conduct.add(fault.toString(), rule.offences(exit, written));
    log.accept(node + exit.map(refusal -> " refuses: " + refusal.complaint()).orElse(" serves"));
    return exit.isEmpty() && rule.duty() != BootRule.Duty.REFUSE;
  }

  private void judgeReturn(Fault fault, Optional<Exit> exit) {
    conduct.add(fault + ", with all put back", BootRule.WHOLE.offences(exit, List.of()));
  }

  private void putBack(NodeId node, Path right, Path place)
      throws IOException, InterruptedException {
    cluster.kill(node);
    if (Files.exists(right)) {
      FolderTree.delete(place);
      Files.move(right, place);
    }
  }

  private void stop(Fault fault) throws InterruptedException {
    var node = fault.targets().getFirst();
    if (Boolean.parseBoolean(fault.parameter("killed"))) {
      cluster.kill(node);
    } else {
      cluster.terminate(node);
    }
  }

  private static Part part(Fault fault) {
    return Part.of(fault.parameter("part"));
  }

  /** Returns a folder on the node's disk, beside its data folder. */
  private Path emptyFolder(NodeId node, String name) throws IOException {
    var folder = cluster.data(node).resolveSibling(name);
    FolderTree.delete(folder);
    return Files.createDirectory(folder);
  }

  private static void createEmpty(Path right, Path place) throws IOException {
    var mode = PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(right));
    if (Files.isDirectory(right)) {
      Files.createDirectory(place, mode);
    } else {
      Files.createFile(place, mode);
    }
  }

  /** Returns the data folder of a store with a few objects, in a zone of the same name. */
  private Path otherStore(NodeId node) throws IOException, InterruptedException {
    var data = otherStores.get(node.zoneName());
    if (data == null) {
      var folder = cluster.log(node).resolveSibling("other-store-" + node.zoneName());
      FolderTree.delete(folder);
      data = operator.createStore(folder, node.zoneName(), BootAccidents::write);
      otherStores.put(node.zoneName(), data);
    }
    return data;
  }

  /** Makes sure that every part of the node moves on, whatever the load does. */
  private void writeThrough(NodeId node) throws IOException, InterruptedException {
    var client = new RootClient(List.of(cluster.network().endpoint(node)), cluster.credentials());
    for (int attempt = 1; ; attempt++) {
      try {
        write(client);
        return;
      } catch (IOException failed) {
        if (attempt == WRITE_ATTEMPTS) {
          throw failed;
        }
        Thread.sleep(WRITE_PAUSE);
      }
    }
  }

  private static void write(RootClient client) throws IOException {
    // Refused if the bucket exists, and otherwise the objects are refused too.
    client.s3("PUT", "/rig-accidents", "");
    for (int bytes : OBJECT_BYTES) {
      var answer = client.s3("PUT", "/rig-accidents/" + bytes, "x".repeat(bytes));
      if (answer.failed()) {
        throw new IOException("cannot write an object: " + answer.body());
      }
    }
  }
}
