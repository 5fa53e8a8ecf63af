package coffer.http.event.targets;

import coffer.iam.operation.Fields;
import coffer.store.event.Backlog;
import coffer.store.event.Bound;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.TargetFailures;
import coffer.store.event.Webhook;
import java.time.Instant;
import java.util.List;

/** Targets as the API shows them, without their secrets. */
record Description(List<Backlog> all, TargetFailures failures) {
  /** Those of a target's outboxes; a site has one for each rule. */
  List<Backlog> backlogs(String id) {
    return all.stream().filter(one -> Outboxes.targetOf(one.outbox()).equals(id)).toList();
  }

  long waiting(String id) {
    return backlogs(id).stream().mapToLong(Backlog::entries).sum();
  }

  Fields answer(OperatorTarget target) {
    return new Fields().with("Target", of(target));
  }

  Fields of(OperatorTarget target) {
    long bytes = target.bound().ofOperatorTarget().bytes();
    return ofKind(target)
        .with("Name", target.name())
        .with("Arn", target.arn())
        .with("OwnAuthorities", target.authorities() != null)
        .with("Accounts", target.accounts())
        .with("MaxBytes", bytes == Bound.UNLIMITED ? 0 : bytes)
        .with("Backlog", backlog(target.id()))
        .with(
            "LastError",
            failures
                .last(target.id())
                .map(
                    last ->
                        new Fields().time("Time", last.millis()).with("Reason", last.reason())));
  }

  private static Fields ofKind(OperatorTarget target) {
    return switch (target) {
      case Webhook webhook ->
          new Fields()
              .with("Kind", "webhook")
              .with("Endpoint", webhook.url().toASCIIString())
              .with("Format", Definition.lowerCase(webhook.format()))
              .with("Authentication", Definition.lowerCase(webhook.proof()))
              .with("Concurrency", webhook.concurrency())
              .with("TimeoutSeconds", webhook.timeoutSeconds());
      case Site site ->
          new Fields()
              .with("Kind", "site")
              .with("Endpoint", site.endpoint().toASCIIString())
              .with("Region", site.region())
              .with("AccessKeyId", site.accessKeyId())
              .with("BytesPerSecond", site.bytesPerSecond())
              .with("Encryption", Definition.encryption(site.requiresEncryption()))
              .with(
                  "Owners",
                  site.owners().entrySet().stream()
                      .map(pair -> pair.getKey() + "=" + pair.getValue())
                      .sorted()
                      .toList());
    };
  }

  private Fields backlog(String id) {
    var own = backlogs(id);
    return new Fields()
        .with("Events", waiting(id))
        .with("Bytes", own.stream().mapToLong(Backlog::bytes).sum())
        .with("Oldest", own.stream().flatMap(one -> one.oldest().stream()).min(Instant::compareTo))
        .with("Dropped", own.stream().mapToLong(Backlog::dropped).sum());
  }
}
