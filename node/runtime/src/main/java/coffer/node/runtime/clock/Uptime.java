package coffer.node.runtime.clock;

/** The uptime of a machine, which nobody can set. */
public interface Uptime {
  /** The uptime of the machine that runs this process. */
  static Uptime ofMachine() {
    return new MachineUptime();
  }

  /** Milliseconds since the boot. */
  long millis();

  /** A number that identifies the boot. */
  long boot();
}
