package coffer.node.folder.part;

import java.nio.file.Path;

/** A part of a data folder. Records store sets of parts by their ordinals. */
public enum Part {
  /** The data folder itself: identity, root key and certificates. */
  KEYS("", "the keys"),
  LOG("raft", "the log"),
  INDEX("index", "the index"),
  CHUNKS("chunks", "the chunk store");

  private final String folder;
  private final String title;

  Part(String folder, String title) {
    this.folder = folder;
    this.title = title;
  }

  /** The folder of this part in a data folder. */
  public Path in(Path data) {
    return data.resolve(folder);
  }

  /** The folder and what it is for, for messages. */
  String named(Path data) {
    return in(data) + " (" + title + ")";
  }
}
