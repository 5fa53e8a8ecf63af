package coffer.node.cli.account;

import coffer.node.cluster.status.ActivityText;
import coffer.store.text.XmlElement;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The quota of a bucket as {@code coffer quota} prints it, in text or JSON. Pure.
 *
 * @param use null while the server is still counting
 */
public record ShownQuota(String bucket, Amounts quota, @Nullable Amounts use) {
  /** In a quota, null stands for no limit. */
  public record Amounts(@Nullable Long bytes, @Nullable Long objects) {
    private static Amounts in(XmlElement parent) {
      return new Amounts(
          parent.childText("Bytes").map(Long::valueOf).orElse(null),
          parent.childText("Objects").map(Long::valueOf).orElse(null));
    }
  }

  /** Reads a {@code QuotaConfiguration}. */
  public static ShownQuota of(String bucket, XmlElement answer) {
    return new ShownQuota(
        bucket, Amounts.in(answer), answer.child("Use").map(Amounts::in).orElse(null));
  }

  public String text() {
    var known = Optional.ofNullable(use);
    return "bucket    %s\nbytes     %s\nobjects   %s\n"
        .formatted(
            bucket,
            share(known.map(Amounts::bytes), quota.bytes(), ActivityText::size),
            share(known.map(Amounts::objects), quota.objects(), ShownQuota::count));
  }

  private static String share(Optional<Long> use, @Nullable Long limit, LongFunction<String> text) {
    var used = use.map(text::apply).orElse("?");
    if (limit == null) {
      return used + ", no quota";
    }
    var percent =
        use.filter(known -> limit > 0).map(known -> " (" + (long) (100.0 * known / limit) + "%)");
    return used + " of " + text.apply(limit) + percent.orElse("");
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
