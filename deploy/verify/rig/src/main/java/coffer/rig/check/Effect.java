package coffer.rig.check;

/** The effect of an operation on its key. */
public sealed interface Effect {
  /** The key is unchanged. */
  record Keep() implements Effect {}

  /** The key has a new version. */
  record Put(Version version) implements Effect {}

  /** The key is deleted. */
  record Remove() implements Effect {}

  Effect KEEP = new Keep();
  Effect REMOVE = new Remove();
}
