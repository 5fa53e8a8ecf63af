package coffer.node.peer.partition.remote;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a replica's own list with what other replicas tell of the same group. Writes
 * may go on meanwhile, so the own list is read before and after. A blob that it has both times must
 * be in every remote answer, and if no entry was applied in between, all answers must be equal.
 *
 * @param applied the position of the own replica
 */
public record ListComparison(BlobList local, LongSupplier applied, BlobList remote, Share share) {
  /** Small, so that partitions have several pages. */
  private static final int PAGE = 7;

  private static final int CUTS = 4;

  /**
   * @param exact whether the own replica applied nothing meanwhile
   */
  public record Result(boolean exact, List<String> disagreements) {}

  /** Fails with {@link IllegalStateException} if either side gives no answer. Blocks. */
  public Result compare() {
    local.catchUp();
    long position = applied.getAsLong();
    var before = entries(local).keySet();
    var horizon = remote.horizon().orElseThrow();
    var told = answers(remote, before, horizon);
    var own = answers(local, before, horizon);
    boolean exact = applied.getAsLong() == position;
    var disagreements = new ArrayList<String>();
    told.forEach(
        (question, answer) -> {
          if (exact && own.containsKey(question) && !answer.equals(own.get(question))) {
            disagreements.add("another answer to " + question);
          }
        });
    for (var question : List.of("pages", "find", "scan")) {
      for (var blobId : before) {
        if (has(own.get(question), blobId) && !has(told.get(question), blobId)) {
          disagreements.add("the answer to " + question + " lacks " + blobId);
        }
      }
    }
    return new Result(exact, disagreements);
  }

  private static boolean has(@Nullable Object answer, String blobId) {
    return answer instanceof Map<?, ?> byId
        ? byId.containsKey(blobId)
        : answer instanceof Set<?> ids && ids.contains(blobId);
  }

  private Map<String, Object> answers(BlobList list, Set<String> known, Horizon horizon) {
    var sought = new TreeSet<>(known);
    sought.add("01" + "0".repeat(30));
    var answers = new TreeMap<String, Object>();
    list.catchUp();
    answers.put("digests", list.digests());
    answers.put("digests of the share", list.digests(share));
    answers.put("pages", entries(list));
    answers.put("find", byId(list.findAll(List.copyOf(sought))));
    answers.put("scan", list.namedByRows(sought));
    for (int partition : known.stream().map(Partitions::of).distinct().limit(CUTS).toList()) {
      list.cut(share, partition, horizon)
          .ifPresent(
              cut -> answers.put("cut " + partition, List.of(cut.older(), byId(cut.newest()))));
    }
    return answers;
  }

  private static Map<String, String> entries(BlobList list) {
    var all = new ArrayList<ListedBlob>();
    var digests = list.digests();
    for (int partition = 0; partition < digests.size(); partition++) {
      var after = Optional.<String>empty();
      for (boolean more = digests.get(partition).count() > 0; more; ) {
        var page = list.page(partition, after, PAGE);
        all.addAll(page);
        more = page.size() == PAGE;
        after = more ? Optional.of(page.getLast().blobId()) : after;
      }
    }
    return byId(all);
  }

  /** A replica that has built its list anew does not know the length of garbage. */
  private static Map<String, String> byId(List<ListedBlob> entries) {
    var byId = new TreeMap<String, String>();
    entries.forEach(
        blob ->
            byId.put(
                blob.blobId(),
                blob.scope().id() + (blob.garbage() ? " garbage" : " " + blob.storedBytes())));
    return byId;
  }
}
