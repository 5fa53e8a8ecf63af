package coffer.node.index.group;

import coffer.node.index.call.IndexCodec;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The answers that a group keeps for some minutes, see {@link RecentCalls}. */
@NullMarked
public final class StoredAnswers {
  private StoredAnswers() {}

  public static boolean anyMatch(IndexView view, Predicate<IndexReply> matches) {
    var prefix = RowKeys.kind(RowKeys.CALLS);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        if (RecentCalls.decode(cursor.value()).values().stream()
            .anyMatch(answer -> matches.test(IndexCodec.decodeReply(answer)))) {
          return true;
        }
      }
    }
    return false;
  }
}
