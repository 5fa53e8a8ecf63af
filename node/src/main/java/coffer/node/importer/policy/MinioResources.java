package coffer.node.importer.policy;

import coffer.node.importer.policy.MinioActions.Scope;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The resources of MinIO's statements, by the kind of action that they apply to.
 *
 * @param bucket that of a bucket policy; empty for the policy of a user
 */
record MinioResources(Optional<String> bucket) {
  static final String PREFIX = "arn:aws:s3:::";
  private static final Pattern WHOLE_BUCKET = Pattern.compile("([^/]+)/\\**");

  /** Whether all patterns are of S3. */
  static boolean areKnown(List<String> resources) {
    return resources.stream().allMatch(one -> one.equals("*") || one.startsWith(PREFIX));
  }

  /**
   * @param widely whether a pattern of doubtful meaning should match, as in a denial
   */
  List<String> of(List<String> resources, Scope scope, boolean widely) {
    var found = new TreeSet<String>();
    for (var resource : resources) {
      var pattern = resource.equals("*") ? "*" : resource.substring(PREFIX.length());
      var named = Condition.withUserName(pattern);
      bucket
          .map(name -> inBucket(named, scope, name))
          .orElseGet(() -> ofUser(named, scope, widely))
          .ifPresent(one -> found.add(PREFIX + one));
    }
    return List.copyOf(found);
  }

  /** For a user, MinIO matches a bucket as {@code NAME/}, so {@code NAME/*} includes the bucket. */
  private static Optional<String> ofUser(String pattern, Scope scope, boolean widely) {
    var whole = WHOLE_BUCKET.matcher(pattern);
    boolean wild = pattern.contains("*") || pattern.contains("?");
    return switch (scope) {
      case OBJECT -> Optional.of(pattern).filter(MinioResources::namesObjects);
      case BUCKET ->
          whole.matches()
              ? Optional.of(whole.group(1))
              : Optional.of(pattern)
                  .filter(one -> !one.isEmpty() && !one.contains("/"))
                  .filter(one -> widely || !wild || one.endsWith("*"));
      case ACCOUNT -> Optional.of("*").filter(all -> pattern.matches("\\*+(/\\**)?"));
    };
  }

  /** A bucket policy of Coffer has to spell out its bucket. */
  private static Optional<String> inBucket(String pattern, Scope scope, String name) {
    boolean all = pattern.endsWith("*") && name.startsWith(pattern.replaceAll("\\*+$", ""));
    return switch (scope) {
      case OBJECT -> Optional.of(all ? name + "/*" : pattern).filter(MinioResources::namesObjects);
      case BUCKET -> Optional.of(all ? name : pattern).filter(one -> !one.contains("/"));
      case ACCOUNT -> Optional.empty();
    };
  }

  private static boolean namesObjects(String pattern) {
    return pattern.contains("/") || pattern.contains("*");
  }

  /** What a {@code NotResource} leaves if it names nothing of a kind. */
  List<String> all(Scope scope) {
    return of(List.of("*"), scope, true);
  }
}
