package coffer.store.event;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A target outside the store. Only the operator defines its address and its credentials. */
public sealed interface OperatorTarget extends Target permits Webhook, Site {
  /**
   * A regular expression for how the ARNs in rules start. Terraform refuses those whose partition
   * does not begin with {@code aws}.
   */
  String ARN_START = "arn:(?:aws-)?coffer:";

  /** Among the {@link #accounts}, stands for all. */
  String EVERY_ACCOUNT = "*";

  String name();

  /** The name in the rules of buckets. */
  String arn();

  /** The ids of the accounts whose buckets may use this target. */
  List<String> accounts();

  /** Its secret, as {@link TargetSecrets} sealed it; null if it has none. */
  byte @Nullable [] sealed();

  /** The certificates to trust instead of the system's, in PEM; null for the system's. */
  @Nullable String authorities();

  /** Whether the buckets of an account may use this target, and so the operator's credentials. */
  default boolean admits(String account) {
    return accounts().contains(account) || accounts().contains(EVERY_ACCOUNT);
  }
}
