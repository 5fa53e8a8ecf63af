package coffer.node.storage.simulation;

import coffer.node.peer.placement.Partitions;
import coffer.node.planner.Topology.State;
import coffer.node.storage.simulation.Fleet.Blob;
import coffer.node.storage.simulation.Fleet.Drive;
import coffer.node.storage.simulation.Fleet.Server;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What happens to a cluster of 100 servers with 12 drives each. It grows in the first half of the
 * time and shrinks in the second, while drives, servers and zones fail. A seed fixes the whole run.
 */
final class Simulation {
  private static final int SERVERS = 100;
  private static final int DRIVES = 12;
  private static final long[] DRIVE_TERABYTES = {8, 12, 16, 20};
  private static final int DAY = 24;
  private static final int YEAR = 365 * DAY;

  /** The bytes of large objects, and of small ones, as parts of the first capacity. */
  private static final double LARGE = 0.3;

  private static final double SMALL = 0.005;

  private final Fleet fleet = new Fleet();
  private final Checker checker = new Checker(fleet);
  private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();
  private final Random random;
  private final int zones;
  private final double years;
  private final Cluster cluster;
  private int serversEver;
  private long hour;

  private Simulation(long seed, int zones, double years, Decisions decisions) {
    this.zones = zones;
    this.years = years;
    random = new Random(seed);
    for (int count = 0; count < SERVERS; count++) {
      addServer(nextZone());
    }
    double capacity = fleet.servers().stream().mapToDouble(Server::configuredBytes).sum();
    addBlobs(3, capacity * LARGE);
    addBlobs(4, capacity * SMALL);
    cluster = new Cluster(fleet, decisions, checker);
  }

  /** Throws AssertionError as soon as the checker objects. */
  static Checker.Figures run(long seed, int zones, double years, Decisions decisions) {
    return new Simulation(seed, zones, years, decisions).run();
  }

  private Checker.Figures run() {
    yearly(0.03 * SERVERS * DRIVES, 0, 1, () -> onAServer(this::failDrive));
    yearly(10, 0, 1, () -> onAServer(server -> stop(server, 2 + random.nextInt(5 * DAY), false)));
    yearly(6, 0, 1, () -> onAServer(server -> stop(server, 2 + random.nextInt(8), true)));
    yearly(3, 0, 1, () -> onAServer(this::destroy));
    yearly(1, 0, 1, () -> onAServer(this::stopZone));
    yearly(12, 0, 1, this::overwriteSome);
    yearly(2, 0, 0.5, () -> repeat(() -> addServer(nextZone())));
    yearly(2, 0.5, 1, () -> repeat(() -> onAServer(server -> server.state = State.LEAVING)));
    boolean goesOn = false;
    while (goesOn || !events.isEmpty()) {
      hour = goesOn ? hour + 1 : events.firstKey();
      var due = events.remove(hour);
      if (due != null) {
        due.forEach(Runnable::run);
      }
      cluster.decide(hour, due != null);
      goesOn = cluster.workForAnHour() || due != null;
    }
    cluster.finish();
    return checker.finish();
  }

  /** Schedules an event at random hours, between two fractions of the whole time. */
  private void yearly(double times, double from, double to, Runnable event) {
    for (int count = 0; count < times * years; count++) {
      after((long) (random.nextDouble(from, to) * years * YEAR), event);
    }
  }

  private void after(long hours, Runnable event) {
    events.computeIfAbsent(hour + 1 + hours, _ -> new ArrayList<>()).add(event);
  }

  private void repeat(Runnable event) {
    for (int count = random.nextInt(3); count >= 0; count--) {
      event.run();
    }
  }

  private void onAServer(Consumer<Server> event) {
    var serving =
        fleet.servers().stream().filter(one -> one.up && one.state == State.SERVING).toList();
    event.accept(serving.get(random.nextInt(serving.size())));
  }

  /** It is replaced within two weeks, sometimes by a drive of another size. */
  private void failDrive(Server server) {
    var drive = server.working().get(random.nextInt(server.working().size()));
    drive.failed = true;
    cluster.wipe(drive, true);
    var replacement = drive(drive.bytes);
    after(DAY + random.nextInt(13 * DAY), () -> cluster.replace(server, drive, replacement));
  }

  private void stop(Server server, int hours, boolean inMaintenance) {
    switchTo(server, false, inMaintenance);
    after(hours, () -> switchTo(server, true, false));
  }

  private void stopZone(Server member) {
    int hours = 2 + random.nextInt(2 * DAY);
    // Of a single zone, a rack or a whole room.
    fleet.servers().stream()
        .filter(server -> server.up && server.zone.equals(member.zone))
        .limit(zones > 1 ? Long.MAX_VALUE : random.nextBoolean() ? 8 : 40)
        .forEach(server -> stop(server, hours, false));
  }

  /** Within two weeks it is removed, and a new one is added. */
  private void destroy(Server server) {
    switchTo(server, false, false);
    server.drives.forEach(drive -> cluster.wipe(drive, false));
    after(
        DAY + random.nextInt(13 * DAY),
        () -> {
          fleet.remove(server);
          addServer(server.zone);
        });
  }

  private void switchTo(Server server, boolean up, boolean inMaintenance) {
    server.up = up;
    server.inMaintenance = inMaintenance;
    server.since = hour;
  }

  private void overwriteSome() {
    for (int count = 0; count < fleet.blobs.size() / 50; count++) {
      cluster.overwrite(fleet.blobs.get(random.nextInt(fleet.blobs.size())));
    }
  }

  private String nextZone() {
    return "zone" + serversEver % zones;
  }

  private void addServer(String zone) {
    var server = new Server("server" + serversEver++, zone);
    long usualBytes = anyDriveBytes();
    for (int count = 0; count < DRIVES; count++) {
      server.drives.add(drive(usualBytes));
    }
    fleet.add(server);
  }

  private Drive drive(long usualBytes) {
    return new Drive(random.nextLong(), random.nextInt(4) == 0 ? anyDriveBytes() : usualBytes);
  }

  private long anyDriveBytes() {
    return DRIVE_TERABYTES[random.nextInt(DRIVE_TERABYTES.length)] * 1_000_000_000_000L;
  }

  /** One in each partition: with billions of blobs, partitions are of equal size. */
  private void addBlobs(int firstByte, double bytes) {
    var found = new boolean[Partitions.COUNT];
    var id = new byte[16];
    for (int left = found.length; left > 0; ) {
      random.nextBytes(id);
      id[0] = (byte) firstByte;
      var text = HexFormat.of().formatHex(id);
      int partition = Partitions.of(text);
      if (!found[partition]) {
        found[partition] = true;
        left--;
        fleet.blobs.add(new Blob(text, partition, (long) (bytes / found.length)));
      }
    }
  }
}
