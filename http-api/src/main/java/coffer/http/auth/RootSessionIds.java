package coffer.http.auth;

import coffer.policy.Principal;
import coffer.store.identity.Identities;
import coffer.store.identity.Identities.AccessKey;

/**
 * The access key IDs of the sessions that a root user creates, which tie them to its access key and
 * secret. The ticket has no room for that: nodes of earlier releases refuse one with more fields.
 *
 * <pre>
 *  0  4  ASIA
 *  4  9  random, apart from the mark of {@link SessionTicket#WITH_KEY}
 * 13  1  the digit 0, which no other ID has
 * 14  6  a code over all before and the root user's credentials, under a key of the cluster
 * </pre>
 */
final class RootSessionIds {
  private static final int MARK_AT = 13;
  private static final char MARK = '0';
  private static final int CODE_CHARS = 6;

  private final TokenSeal seal;

  RootSessionIds(TokenSeal seal) {
    this.seal = seal;
  }

  /** False if the session is tied to credentials that its creator no longer has. */
  boolean isInForce(String id, Principal creator, Identities identities) {
    return id.indexOf(MARK) != MARK_AT
        || identities.hasRootKey(creator.account(), key -> id(id, key).equals(id));
  }

  /** Ties a new ID to the credentials. */
  String id(String random, AccessKey key) {
    var start = random.substring(0, MARK_AT) + MARK;
    // With its line break the text is no access key ID, whose secret the code would be a part of.
    return start + seal.code(start + key.accessKeyId() + "\n" + key.secret(), CODE_CHARS);
  }
}
