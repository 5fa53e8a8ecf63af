package coffer.kms.ring;

/**
 * The indexes by which rows of the key ring are found without reading others. Each node derives
 * them in memory, see {@link RowFacts}. Unless a constant says otherwise, a row's name in an index
 * is its ID.
 */
public enum RowIndex {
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
