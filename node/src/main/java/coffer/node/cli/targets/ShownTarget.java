package coffer.node.cli.targets;

import coffer.store.text.XmlElement;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A target as the API describes it. The components are the members of the command's JSON.
 *
 * @param maxBytes 0 for no limit
 * @param signingKey only when the command has just generated it
 */
@JsonInclude(Include.NON_NULL)
record ShownTarget(
    String kind,
    String name,
    String arn,
    String url,
    boolean ownAuthorities,
    List<String> accounts,
    @Nullable OfWebhook webhook,
    @Nullable OfSite site,
    long maxBytes,
    Waiting backlog,
    @Nullable LastError lastError,
    @Nullable String signingKey) {
  record OfWebhook(String format, String auth, long concurrency, long timeoutSeconds) {}

  /**
   * @param bytesPerSecond 0 for no limit
   */
  record OfSite(
      String region,
      String accessKeyId,
      long bytesPerSecond,
      String encryption,
      List<String> owners) {}

  record Waiting(long events, long bytes, @Nullable String oldest, long dropped) {}

  record LastError(String time, String reason) {}

  static ShownTarget of(XmlElement target, Optional<String> signingKey) {
    boolean site = text(target, "Kind").equals("site");
    var backlog = target.child("Backlog").orElseThrow();
    return new ShownTarget(
        text(target, "Kind"),
        text(target, "Name"),
        text(target, "Arn"),
        text(target, "Endpoint"),
        text(target, "OwnAuthorities").equals("true"),
        target.child("Accounts").orElseThrow().children("member").stream()
            .map(XmlElement::text)
            .toList(),
        site ? null : webhook(target),
        site ? site(target) : null,
        number(target, "MaxBytes"),
        new Waiting(
            number(backlog, "Events"),
            number(backlog, "Bytes"),
            backlog.childText("Oldest").orElse(null),
            number(backlog, "Dropped")),
        target
            .child("LastError")
            .map(error -> new LastError(text(error, "Time"), text(error, "Reason")))
            .orElse(null),
        signingKey.orElse(null));
  }

  private static OfWebhook webhook(XmlElement of) {
    return new OfWebhook(
        text(of, "Format"),
        text(of, "Authentication"),
        number(of, "Concurrency"),
        number(of, "TimeoutSeconds"));
  }

  private static OfSite site(XmlElement of) {
    return new OfSite(
        text(of, "Region"),
        text(of, "AccessKeyId"),
        number(of, "BytesPerSecond"),
        text(of, "Encryption"),
        of.children("Owners").stream()
            .flatMap(all -> all.children("member").stream())
            .map(XmlElement::text)
            .toList());
  }

  private static String text(XmlElement of, String name) {
    return of.childText(name).orElse("");
  }

  private static long number(XmlElement of, String name) {
    return Long.parseLong(text(of, name));
  }

  @Override
  public String toString() {
    return "ShownTarget[" + arn + "]";
  }
}
