package coffer.bench.turn;

import coffer.bench.work.PreparedTarget;

/** A server in a measurement. */
public record Side(PreparedTarget stage, ServerProcesses processes) {
  /** Returns the name in reports. */
  public String name() {
    return stage.target().name();
  }
}
