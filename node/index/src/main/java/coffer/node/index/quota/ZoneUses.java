package coffer.node.index.quota;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.store.bucket.QuotaUse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The use of accounts in the groups of which this node has no replica, as their leaders last
 * reported it. A group that does not answer keeps its last figures. Thread-safe; nothing blocks.
 */
final class ZoneUses {
  private final IndexCalls calls;
  private final Map<String, Map<String, QuotaUse>> reported = new ConcurrentHashMap<>();
  private final Set<String> silent = ConcurrentHashMap.newKeySet();
  private final Set<String> asked = ConcurrentHashMap.newKeySet();

  ZoneUses(IndexCalls calls) {
    this.calls = calls;
  }

  /** Asks each of the groups that is not being asked already, and forgets all others. */
  void refresh(List<String> groups, Duration deadline) {
    reported.keySet().retainAll(groups);
    for (var group : groups) {
      if (asked.add(group)) {
        calls
            .call(group, new IndexCall.CountUse(Optional.empty()), deadline)
            .whenComplete(
                (reply, failure) -> {
                  if (reply instanceof IndexReply.Uses(var uses)) {
                    uses.ifPresent(known -> reported.put(group, known));
                  }
                  if (failure == null) {
                    silent.remove(group);
                  } else {
                    silent.add(group);
                  }
                  asked.remove(group);
                });
      }
    }
  }

  /** Whether each of the groups has answered, also to the last question. */
  boolean knows(List<String> groups) {
    return reported.keySet().containsAll(groups) && groups.stream().noneMatch(silent::contains);
  }

  QuotaUse of(String account, List<String> groups) {
    var sum = QuotaUse.NONE;
    for (var group : groups) {
      sum = sum.plus(reported.getOrDefault(group, Map.of()).getOrDefault(account, QuotaUse.NONE));
    }
    return sum;
  }
}
