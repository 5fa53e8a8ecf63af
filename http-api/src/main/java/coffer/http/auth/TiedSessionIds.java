package coffer.http.auth;

import coffer.cache.Caches;
import coffer.policy.Principal;
import coffer.store.identity.Identities;
import coffer.store.identity.Identities.AccessKey;
import com.github.benmanes.caffeine.cache.Cache;

/**
 * The access key IDs that tie sessions to the access key that created them. The ticket has no room
 * for that: nodes of release 0.5.0 refuse one with more fields.
 *
 * <pre>
 *  0  4  ASIA
 *  4  9  random, apart from the mark of {@link SessionTicket#WITH_KEY}
 * 13  1  the digit 0 for a root user's key, 8 for a user's; no other ID has these
 * 14  6  a code over all before and the key's ID, secret and generation, under a key of the cluster
 * </pre>
 */
final class TiedSessionIds {
  private static final int MARK_AT = 13;
  private static final char OF_ROOT = '0';
  private static final char OF_USER = '8';
  private static final int CODE_CHARS = 6;
  private static final int KNOWN_HEAP_DIVISOR = 512;

  private final TokenSeal seal;

  /**
   * The keys by the IDs of their sessions, so that only a session's first request computes codes.
   */
  private final Cache<String, Tie> known =
      Caches.<String, Tie>ofHeap(
              KNOWN_HEAP_DIVISOR,
              (_, tie) -> 128L + tie.accessKeyId().length() + tie.secret().length())
          .build();

  /** An access key without its principal, whose policies the cache would keep alive. */
  private record Tie(String accessKeyId, String secret, long generation) {
    @Override
    public String toString() {
      return "Tie[" + accessKeyId + "]";
    }
  }

  TiedSessionIds(TokenSeal seal) {
    this.seal = seal;
  }

  /** False if the session is tied to a key that has been deactivated, removed or changed. */
  boolean isInForce(String id, Principal creator, Identities identities) {
    if (id.indexOf(OF_ROOT) != MARK_AT && id.indexOf(OF_USER) != MARK_AT) {
      return true;
    }
    var was = known.getIfPresent(id);
    return was == null
        ? identities.hasKey(creator, key -> recognizes(id, key))
        : identities
            .accessKey(was.accessKeyId())
            .filter(
                key -> key.generation() == was.generation() && key.secret().equals(was.secret()))
            .isPresent();
  }

  private boolean recognizes(String id, AccessKey key) {
    if (!id(id, key).equals(id)) {
      return false;
    }
    known.put(id, new Tie(key.accessKeyId(), key.secret(), key.generation()));
    return true;
  }

  /** Ties a new ID to the credentials. */
  String id(String random, AccessKey key) {
    char mark = key.principal().type() == Principal.Type.ROOT ? OF_ROOT : OF_USER;
    var start = random.substring(0, MARK_AT) + mark;
    var generation = key.generation() == 0 ? "" : "\n" + key.generation();
    // With its line break the text is no access key ID, whose secret the code would be a part of.
    return start
        + seal.code(start + key.accessKeyId() + "\n" + key.secret() + generation, CODE_CHARS);
  }
}
