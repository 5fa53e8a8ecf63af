package coffer.node.runtime.clock;

/** The uptime of a machine, which nobody can set. */
interface Uptime {

  /** Milliseconds since the boot. */
  long millis();

  /** A number that identifies the boot. */
  long boot();
}
