package coffer.node.storage.erasure;

/** A reader of computed cells, which gets each block while the core's cache still has it. */
@FunctionalInterface
public interface BlockListener {
  BlockListener NONE = (_, _, _) -> {};

  /** The same range of all cells is complete. The ranges come in order, and leave no gap. */
  void computed(byte[][] cells, int from, int bytes);
}
