package coffer.node.index.outbox;

import coffer.kms.ring.RowCodec;
import coffer.node.index.row.IndexView;
import coffer.store.event.Event;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Webhook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The check of each event against the accounts of its webhook. One that will never be sent thus
 * counts as dropped, which the status shows.
 */
final class WebhookAdmission {
  private static final RowCodec<Admitted> CODEC = new RowCodec<>(Admitted.class);

  /** The part of a webhook's row that matters here. */
  record Admitted(@Nullable List<String> accounts) {
    boolean lacks(String account) {
      return accounts != null
          && !accounts.contains(account)
          && !accounts.contains(OperatorTarget.EVERY_ACCOUNT);
    }
  }

  private final ParsedRows<Admitted> parsed = new ParsedRows<>();
  private final TargetRows targets;

  WebhookAdmission(TargetRows targets) {
    this.targets = targets;
  }

  /** Whether the outbox is a webhook's that does not take the events of this bucket. */
  boolean refuses(IndexView view, String outbox, Event event) {
    return outbox.startsWith(Webhook.KIND)
        && targets
            .find(view, outbox, parsed, CODEC::decode)
            .filter(admitted -> admitted.lacks(event.bucket().account()))
            .isPresent();
  }
}
