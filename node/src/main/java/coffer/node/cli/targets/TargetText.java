package coffer.node.cli.targets;

import coffer.node.cluster.status.ActivityText;
import java.util.List;

/** Targets as {@code coffer target} prints them. Pure. */
final class TargetText {
  private TargetText() {}

  static String table(List<ShownTarget> all) {
    if (all.isEmpty()) {
      return "no targets\n";
    }
    int names = all.stream().mapToInt(one -> one.name().length()).reduce(4, Math::max);
    int urls = all.stream().mapToInt(one -> one.url().length()).reduce(3, Math::max);
    var row = "%-7s  %-" + names + "s  %-" + urls + "s  %8s  %8s  %s\n";
    var text =
        new StringBuilder(row.formatted("KIND", "NAME", "URL", "WAITING", "DROPPED", "LAST ERROR"));
    for (var one : all) {
      var backlog = one.backlog();
      text.append(
          row.formatted(
              one.kind(), one.name(), one.url(), backlog.events(), backlog.dropped(), error(one)));
    }
    return text.toString();
  }

  static String of(ShownTarget target) {
    var text = new StringBuilder();
    line(text, "arn", target.arn());
    line(text, "url", target.url() + (target.ownAuthorities() ? ", with its own CA" : ""));
    var webhook = target.webhook();
    if (webhook != null) {
      line(text, "format", webhook.format());
      line(text, "auth", webhook.auth());
      line(
          text,
          "requests",
          "%d at a time, up to %d s each"
              .formatted(webhook.concurrency(), webhook.timeoutSeconds()));
    }
    var site = target.site();
    if (site != null) {
      long rate = site.bytesPerSecond();
      line(text, "region", site.region());
      line(text, "access key", site.accessKeyId());
      line(text, "rate", rate == 0 ? "no limit" : ActivityText.size(rate) + "/s");
      line(text, "encryption", site.encryption());
      if (!site.owners().isEmpty()) {
        line(text, "owners", String.join(", ", site.owners()));
      }
    }
    line(text, "accounts", String.join(", ", target.accounts()));
    line(text, "limit", limit(target));
    line(text, "backlog", backlog(target.backlog()));
    line(text, "last error", error(target));
    if (target.signingKey() != null) {
      text.append("\nThe signing key is shown only now:\n" + target.signingKey() + "\n");
    }
    return text.toString();
  }

  private static String limit(ShownTarget target) {
    return target.maxBytes() == 0
        ? "the room of the index, then writes are refused"
        : ActivityText.size(target.maxBytes()) + ", then writes are refused";
  }

  private static String backlog(ShownTarget.Waiting backlog) {
    var waiting =
        backlog.events() == 0
            ? "none waiting"
            : "%d waiting, %s, since %s"
                .formatted(backlog.events(), ActivityText.size(backlog.bytes()), backlog.oldest());
    return waiting + (backlog.dropped() == 0 ? "" : ", " + backlog.dropped() + " dropped");
  }

  private static String error(ShownTarget target) {
    var error = target.lastError();
    return error == null ? "none" : error.time() + " " + error.reason();
  }

  private static void line(StringBuilder text, String label, String value) {
    text.append("%-12s%s\n".formatted(label, value));
  }
}
