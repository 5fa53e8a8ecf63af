package coffer.http.declared;

import java.util.List;
import java.util.stream.Stream;

/** All that a node's configuration declares. */
public record Declarations(
    List<Declaration> keys, List<Declaration> queues, List<Declaration> buckets) {
  public static final Declarations NONE = new Declarations(List.of(), List.of(), List.of());

  public Declarations {
    keys = List.copyOf(keys);
    queues = List.copyOf(queues);
    buckets = List.copyOf(buckets);
  }

  /** Returns the buckets last, since they can name keys and queues. */
  public List<Declaration> all() {
    return Stream.of(keys, queues, buckets).flatMap(List::stream).toList();
  }

  String fingerprint() {
    return Comparables.fingerprint(
        String.join(" ", all().stream().map(Declaration::fingerprint).sorted().toList()));
  }
}
