package coffer.iam.operation;

import java.util.function.Predicate;

/**
 * What the import of access keys asks of the store around it.
 *
 * @param operator the only account that may choose IDs, which all accounts share
 * @param configured whether an ID is that of the root user or of the configuration file
 */
public record KeyImportHost(String operator, Predicate<String> configured) {
  /** Lets no account import keys. */
  static final KeyImportHost NONE = new KeyImportHost("", id -> false);
}
