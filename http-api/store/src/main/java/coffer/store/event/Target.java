package coffer.store.event;

/**
 * A receiver of events: a queue, a webhook or another site. Each kind is a record that {@link
 * Targets} stores as JSON, with a component {@code bound}, which is all that the index reads.
 */
public interface Target {
  /** What the ids of the targets' rows in the key ring start with. */
  String ROWS = "target/";

  /** The kind, a slash and a name without {@code #}, such as {@code webhook/thumbnails}. */
  String id();

  Bound bound();
}
