package coffer.simulation.machine;

import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A machine that runs one node. It outlasts the node's processes. */
public final class Host {
  /** The folder of all hosts. Its text is the same in every JVM, because paths get hashed. */
  public static final Path ROOT = Path.of("/proc/self/cwd/hosts");

  private final int number;
  private final Network network;
  private final Map<String, Device> devices = new LinkedHashMap<>();
  private @Nullable SimulatedProcess process;
  private boolean powered;
  private long bootNanos;

  public Host(int number, Network network) {
    this.number = number;
    this.network = network;
    network.add(this);
  }

  /** The host of the calling thread. */
  public static Host current() {
    return SimulatedProcess.current().get(Host.class);
  }

  /** Boots the machine if it is off, and creates a process without threads. */
  public SimulatedProcess newProcess() {
    if (!powered) {
      powered = true;
      bootNanos = Scheduler.current().nanos();
    }
    process = Scheduler.current().newProcess(toString());
    process.put(Host.class, this);
    var files = new OpenFiles();
    process.put(OpenFiles.class, files);
    process.onDeath(files::closeAll);
    return process;
  }

  public Optional<SimulatedProcess> process() {
    return Optional.ofNullable(process).filter(SimulatedProcess::isAlive);
  }

  /** Kills the process, and loses writes that were not flushed. Peers get no answer from now on. */
  public void cutPower() throws IOException {
    powered = false;
    process().ifPresent(SimulatedProcess::kill);
    for (var device : devices.values()) {
      device.cache().lose(Scheduler.current().random());
    }
  }

  /** Mounts a new drive. The first one has the data folder. */
  public Device addDevice(long bytes) throws IOException {
    var name = "drive" + devices.size();
    var device = new Device(Files.createDirectories(folder().resolve(name)), bytes);
    devices.put(name, device);
    return device;
  }

  public List<Device> devices() {
    return List.copyOf(devices.values());
  }

  /** The drive that a file is on, by whichever link its path leads there. */
  public Optional<Device> deviceOf(Path file) {
    for (var name : file) {
      if (devices.containsKey(name.toString())) {
        return Optional.of(devices.get(name.toString()));
      }
    }
    return Optional.empty();
  }

  public Path folder() {
    return ROOT.resolve(toString());
  }

  /** An address on the simulated network. No real socket is ever opened. */
  public String address() {
    return "127.0.1." + number;
  }

  public Network network() {
    return network;
  }

  public long bootNanos() {
    return bootNanos;
  }

  boolean isPowered() {
    return powered;
  }

  @Override
  public String toString() {
    return "node" + number;
  }
}
