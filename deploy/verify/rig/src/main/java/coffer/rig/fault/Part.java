package coffer.rig.fault;

import java.util.List;
import java.util.Locale;

/** A part of a data folder that may be on a disk of its own. */
enum Part {
  RAFT("raft"),
  INDEX("index"),
  RAFT_AND_INDEX("raft", "index"),
  CHUNKS("chunks"),
  ROOT_KEY("root-key");

  private final String names;

  Part(String... names) {
    this.names = String.join("+", names);
  }

  /** Returns the names of its files or folders in the data folder. */
  List<String> names() {
    return List.of(names.split("\\+"));
  }

  /** Returns the name in a fault's parameters, for example {@code raft-and-index}. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Part of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Returns the parts that a kind of fault can hit. The root key has no older copy. */
  static List<Part> hitBy(FaultKind kind) {
    return kind == FaultKind.PART_OLDER
        ? List.of(RAFT, INDEX, RAFT_AND_INDEX, CHUNKS)
        : List.of(values());
  }
}
