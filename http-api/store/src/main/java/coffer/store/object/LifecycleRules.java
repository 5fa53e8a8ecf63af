package coffer.store.object;

import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.bucket.LifecycleConfiguration;
import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.bucket.RulesByPrefix;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The enabled rules of a stored lifecycle configuration, parsed once for responses, inventories and
 * the runs that carry them out.
 *
 * @param refusal why the stored configuration cannot be read, and so has no rules
 */
public record LifecycleRules(RulesByPrefix<Rule> enabled, Optional<StoreException> refusal) {
  public static final BucketDocument<LifecycleRules> STORED =
      new BucketDocument<>(Bucket::lifecycle, LifecycleRules::parse);
  private static final LifecycleRules NONE = of(List.of(), Optional.empty());

  public static LifecycleRules of(Bucket bucket) {
    return STORED.parse(bucket).orElse(NONE);
  }

  private static LifecycleRules of(List<Rule> rules, Optional<StoreException> refusal) {
    return new LifecycleRules(
        new RulesByPrefix<>(rules.stream().filter(Rule::enabled).toList(), Rule::prefix), refusal);
  }

  private static LifecycleRules parse(String xml) {
    try {
      return of(LifecycleConfiguration.parse(xml).rules(), Optional.empty());
    } catch (StoreException notInForce) {
      return of(List.of(), Optional.of(notInForce));
    }
  }

  /** Those of some rules whose filter matches an object, in their order. */
  public static List<Rule> matching(List<Rule> rules, ObjectInfo object) {
    var tags =
        rules.stream().allMatch(rule -> rule.tags().isEmpty())
            ? Map.<String, String>of()
            : TagSet.of(object).tags();
    return rules.stream()
        .filter(
            rule ->
                object.key().startsWith(rule.prefix())
                    && object.size() > rule.sizeGreaterThan().orElse(-1)
                    && object.size() < rule.sizeLessThan().orElse(Long.MAX_VALUE)
                    && tags.entrySet().containsAll(rule.tags().entrySet()))
        .toList();
  }

  /** The rules whose filter matches an object, in the order of the configuration. */
  public List<Rule> matching(ObjectInfo object) {
    return matching(enabled.of(object.key()), object);
  }
}
