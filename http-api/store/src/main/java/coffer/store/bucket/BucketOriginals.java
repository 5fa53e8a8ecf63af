package coffer.store.bucket;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The buckets of which one is a restored copy, or a copy of a copy. No call changes them. */
public final class BucketOriginals {
  /** Their ARNs, between spaces. */
  private static final String DOCUMENT = "originals";

  private BucketOriginals() {}

  /** Their ARNs; none for most buckets. */
  public static List<String> of(Bucket bucket) {
    var stored = bucket.configuration().documents().get(DOCUMENT);
    return stored == null ? List.of() : List.of(stored.split(" "));
  }

  /** Returns a bucket of another name as the copy of an original. */
  public static Bucket in(Bucket copy, Bucket original) {
    var all =
        Stream.concat(of(original).stream(), Stream.of(original.arn()))
            .filter(arn -> !arn.equals(copy.arn()))
            .toList();
    return copy.withDocument(DOCUMENT, Optional.of(String.join(" ", all)));
  }
}
