package coffer.node.cli;

import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.Backup;
import coffer.node.backup.service.KeyCustody;
import coffer.node.config.StartException;
import java.util.Locale;
import java.util.Map;

/** What {@code coffer backup} says about the root key, and the operator's word that it is saved. */
final class KeyAdvice {
  private static final String VARIABLE = "COFFER_ROOT_KEY_SAVED";

  private KeyAdvice() {}

  /**
   * @throws StartException if the variable is neither true nor false
   */
  static boolean isDeclaredSaved(Map<String, String> environment) {
    var value = environment.getOrDefault(VARIABLE, "").strip();
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false", "" -> false;
      default -> throw new StartException(VARIABLE + " = " + value + ": expected true or false");
    };
  }

  /** What a restore of the backup needs. */
  static String of(Backup.Made made) {
    return switch (made.keyCustody()) {
      case IN_BACKUP ->
          "the backup contains the sealed root key, and cannot be read without "
              + (made.manifest().sealed().containsKey(RootKeys.SEALED_FILE)
                  ? "its passphrase"
                  : "the external key of root-key-seal");
      case EXPORTED -> "a restore needs your copy of that key";
      case ON_MACHINE -> "the root key is not in the backup, and no copy of it is known";
      case WEAK_PASSPHRASE ->
          "the root key is not in the backup, because its passphrase could be guessed";
      case MACHINE_SEAL ->
          "the root key is sealed by a command, which may work on this machine only";
      case LOST_SEAL -> "the external key of root-key-seal does not open the root key";
    };
  }

  /** What makes a backup with a key that is not saved succeed. */
  static String wayOut(KeyCustody custody) {
    var export =
        "run coffer root-key export FILE, and keep that file elsewhere. A script that copies the"
            + " key itself sets "
            + VARIABLE
            + "=true";
    return switch (custody) {
      case WEAK_PASSPHRASE ->
          "choose a longer passphrase with coffer root-key passphrase, or " + export;
      case LOST_SEAL -> "make the external key available, and back up again";
      case IN_BACKUP, EXPORTED, ON_MACHINE, MACHINE_SEAL -> export;
    };
  }
}
