package coffer.kms.ring;

import java.util.HexFormat;

/**
 * The indexes by which rows of the key ring are found without reading others. Each node derives
 * them in memory, see {@link RowFacts}. Unless a constant says otherwise, a row's name in an index
 * is its ID.
 */
public enum RowIndex {
  /**
   * The keys for which time brings work, under one term. A name begins with the earliest time of
   * that work, see {@link #time}.
   */
  DEADLINES,
  /** The keys that have a date of deletion, under one term. */
  DELETIONS,
  /** Aliases by account and key ID. */
  ALIASES,
  /** Grants by their retiring principal. */
  RETIRABLE,
  /** Users by account and the name of a group in lower case. */
  MEMBERS,
  /** Identities by account and the ARN of an attached policy. */
  ATTACHED,
  /** Identities by account and the ARN of their permissions boundary. */
  BOUNDED,
  /** Identities by account and the ARN of a policy that they use in either way. */
  USING,
  /** Managed policies by account. Their names are their ARNs in lower case. */
  POLICIES,
  /** Access keys by account. */
  ACCESS_KEYS,
  /** The rows of renamed users by their present ARN. */
  RENAMED,
  /** The rows of ARNs by the unique ID of an earlier holder. */
  GIVEN_UP;

  /** Milliseconds since 1970 as a name that sorts like them. */
  static String time(long millis) {
    return HexFormat.of().toHexDigits(Math.max(0, millis));
  }

  /** The term to look for with {@link RingContents#indexed}. */
  public String of(String... values) {
    var term = new StringBuilder(name());
    // With their lengths, no term is the beginning of another.
    for (var value : values) {
      term.append(' ').append(value.length()).append(' ').append(value);
    }
    return term.toString();
  }
}
