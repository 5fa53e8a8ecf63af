package coffer.http.s3.access;

import java.util.Map;
import java.util.Optional;

/**
 * The parameters in the body of CreateBucket that condition keys refer to.
 *
 * @param location the {@code LocationConstraint}, or the name of a directory bucket's location
 * @param tags the tags of the new bucket
 */
public record BucketCreation(Optional<String> location, Map<String, String> tags) {

  /** The parameters of a request without a body. */
  public static final BucketCreation NONE = new BucketCreation(Optional.empty(), Map.of());

  public BucketCreation {
    tags = Map.copyOf(tags);
  }
}
