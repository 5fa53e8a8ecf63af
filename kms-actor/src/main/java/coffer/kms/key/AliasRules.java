package coffer.kms.key;

import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.AliasRecord;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.Stored;
import org.jspecify.annotations.Nullable;

/** The rules for aliases: valid names, limits and the permissions needed to change them. */
public final class AliasRules {
  private static final int CHARS_MAX = 256;
  private static final int ALIASES_MAX = 10_000;

  private AliasRules() {}

  public static String name(@Nullable String given) {
    var name = wellFormed(given);
    requireNotReserved(name);
    return name;
  }

  /** Fails with NotAuthorizedException for the name of an AWS managed key. */
  public static void requireNotReserved(String name) {
    if (name.startsWith("alias/aws/")) {
      throw new KmsException(
          Code.NotAuthorizedException,
          "Alias names beginning with alias/aws/ are reserved for AWS managed keys.");
    }
  }

  private static String wellFormed(@Nullable String given) {
    var name = Constraints.required(given, "aliasName");
    Constraints.atMost(name, "aliasName", CHARS_MAX);
    if (!name.startsWith("alias/")) {
      throw new KmsException(
          Code.ValidationException,
          "Alias must start with the prefix \"alias/\". Please see"
              + " https://docs.aws.amazon.com/kms/latest/developerguide/kms-alias.html");
    }
    if (!Arns.isAliasName(name)) {
      throw new KmsException(
          Code.ValidationException,
          "1 validation error detected: Value '"
              + name
              + "' at 'aliasName' failed to satisfy constraint: Member must satisfy regular"
              + " expression pattern: ^[a-zA-Z0-9:/_-]+$");
    }
    return name;
  }

  /**
   * The name of a new alias, which must not have a colon. Earlier releases accepted some. Call
   * {@link #requireNotReserved} after the errors of the target key, which come first on AWS.
   */
  public static String newName(@Nullable String given) {
    var name = wellFormed(given);
    if (name.indexOf(':') >= 0) {
      throw new KmsException(
          Code.ValidationException, name + " contains invalid characters for an alias");
    }
    return name;
  }

  /** Requires the permission on the alias, from identity policies, and on the key. */
  public static void require(
      KmsEnvironment kms, String action, String name, KeyRecord key, KmsCallContext call) {
    var parameters = KmsParameters.of(KmsParameters.ALIAS, name);
    kms.access().requireInAccount(action, kms.arns().alias(call.account(), name), call);
    kms.access().require(action, key, call, parameters);
  }

  /** The target key of an alias: a key of the caller's account, given by key ID or key ARN. */
  public static KeyRecord target(KmsEnvironment kms, String keyId, KmsCallContext call) {
    if (keyId.startsWith("alias/") || keyId.contains(":alias/")) {
      throw new KmsException(Code.ValidationException, "Aliases must refer to keys. Not aliases");
    }
    var key = kms.keys().findById(keyId, call).value();
    if (!key.account().equals(call.account())) {
      throw new KmsException(
          Code.NotFoundException, "Key '" + key.arn() + "' is not in the account of the alias.");
    }
    return key;
  }

  public static Stored<AliasRecord> existing(KmsEnvironment kms, String name, KmsCallContext call) {
    return kms.table()
        .alias(call.account(), name)
        .orElseThrow(
            () ->
                new KmsException(
                    Code.NotFoundException,
                    "Alias " + kms.arns().alias(call.account(), name) + " is not found."));
  }

  public static void requireBelowLimit(KmsEnvironment kms, KmsCallContext call) {
    if (kms.table().aliasCount(call.account()) >= ALIASES_MAX) {
      throw new KmsException(
          Code.LimitExceededException, "The account has " + ALIASES_MAX + " aliases already.");
    }
  }
}
