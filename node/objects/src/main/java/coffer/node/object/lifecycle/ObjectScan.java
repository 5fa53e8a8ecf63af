package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.object.Objects;
import java.util.List;

/** The search for expired objects, where no rule is about versions. */
final class ObjectScan implements RuleScan {
  private final ObjectIndex index;
  private final Bucket bucket;
  private final RulesOfPrefix group;
  private final DueRules due;
  private String after;

  ObjectScan(ObjectIndex index, Bucket bucket, RulesOfPrefix group, DueRules due, String after) {
    this.index = index;
    this.bucket = bucket;
    this.group = group;
    this.due = due;
    this.after = after;
  }

  @Override
  public Page next() {
    var query = new Objects.ListQuery(bucket, group.prefix(), "", after, PAGE, false);
    var page = index.list(query).toCompletableFuture().join();

    var expired =
        page.objects().stream()
            .filter(object -> due.expires(group.of(object.key()), object))
            .<Due>map(
                object ->
                    new Due.Current(object.key(), now -> due.expires(group.of(now.key()), now)))
            .toList();
    after = page.next().orElse(after);
    return new Page(page.objects().size(), expired, List.of(), after, page.next().isPresent());
  }
}
