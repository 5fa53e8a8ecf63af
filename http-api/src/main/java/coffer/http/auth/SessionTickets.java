package coffer.http.auth;

import coffer.cache.Caches;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import coffer.policy.Principal;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.identity.Identities;
import coffer.store.session.Revocations;
import coffer.store.session.Session;
import com.github.benmanes.caffeine.cache.Cache;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The issuer and verifier of session tokens. A token is a ticket encrypted under a key of the
 * cluster, and the secret access key is derived from the access key ID. Therefore any node verifies
 * a session by itself, even after a restart. The tokens are those of {@link TokenSeal}, the tickets
 * have the format of {@link TicketFormat}. Thread-safe.
 */
public final class SessionTickets {
  /** The lifetime of a session, which cannot be extended. */
  public static final Duration LIFETIME = Session.LIFETIME;

  /** Maximum length of a token. */
  public static final int TOKEN_CHARS_MAX = 8192;

  private static final int OPENED_HEAP_DIVISOR = 512;

  private final TokenSeal seal;
  private final TokenSeal temporarySeal;
  private final TemporaryCredentials temporary;
  private final TiedSessionIds tiedIds;
  private final Clock clock;
  private final Supplier<Revocations> revocations;

  /** A cache of tickets by token, because clients send the same token with every request. */
  private final Cache<String, SessionTicket> opened =
      Caches.<String, SessionTicket>ofHeap(
              OPENED_HEAP_DIVISOR, (token, _) -> 400 + 2L * token.length())
          .build();

  /** Tickets of sessions that nobody can end. */
  public SessionTickets(byte[] key, SecureRandom random, Clock clock) {
    this(key, random, clock, () -> Revocations.NONE);
  }

  /**
   * Tickets of sessions that end with a revocation.
   *
   * @param key 32 secret bytes shared by all nodes; copied
   * @param revocations called for each request; must not block
   */
  public SessionTickets(
      byte[] key, SecureRandom random, Clock clock, Supplier<Revocations> revocations) {
    if (key.length != 32) {
      throw new IllegalArgumentException("session key must have 32 bytes, not " + key.length);
    }
    this.seal = new TokenSeal(key, "session", random);
    this.temporarySeal = new TokenSeal(key, "sts", random);
    this.temporary = new TemporaryCredentials(temporarySeal, clock);
    this.tiedIds = new TiedSessionIds(seal);
    this.clock = clock;
    this.revocations = revocations;
  }

  /** Changes the key, which ends all sessions and temporary credentials. */
  public void rekey(byte[] key) {
    seal.rekey(key);
    temporarySeal.rekey(key);
  }

  /** The issuer and verifier of the temporary credentials of STS, under the same key. */
  public TemporaryCredentials temporary() {
    return temporary;
  }

  /**
   * The credentials of a new session, as returned by CreateSession.
   *
   * @param secret the secret access key, revealed only in the response to CreateSession
   */
  public record Credentials(SessionTicket ticket, String secret, String token) {
    @Override
    public String toString() {
      return "Credentials[" + ticket.accessKeyId() + "]";
    }
  }

  /**
   * Creates a session for a client that may insert {@linkplain DoubledSlash a superfluous slash}
   * before keys.
   */
  public Credentials issue(
      String bucket,
      SessionTicket.Mode mode,
      String principalArn,
      Optional<ObjectEncryption> encryption,
      boolean doubledSlash) {
    return issue(
        seal.newAccessKeyId(),
        bucket,
        mode,
        principalArn,
        encryption,
        doubledSlash,
        latestRevocation());
  }

  /**
   * Creates a session that ends with its creator and its access key; in strict mode only with a
   * root user's key.
   */
  public Credentials issue(
      String bucket,
      SessionTicket.Mode mode,
      Caller creator,
      SessionEncryption encryption,
      boolean doubledSlash,
      Strictness strictness) {
    var mark = encryption.keyAuthorized() ? SessionTicket.WITH_KEY : "";
    var fresh = mark + seal.newAccessKeyId().substring(mark.length());
    var accessKeyId =
        creator instanceof Caller.Iam iam
                && (strictness.allows(Leniency.SESSIONS_END_WITH_KEY)
                    || iam.principal().type() == Principal.Type.ROOT)
                && iam.key().isPresent()
            ? tiedIds.id(fresh, iam.key().get())
            : fresh;
    long revocation = creator instanceof Caller.Iam iam ? iam.revocation() : 0;
    return issue(
        accessKeyId,
        bucket,
        mode,
        creator.reference(),
        encryption.setting(),
        doubledSlash,
        revocation);
  }

  private Credentials issue(
      String accessKeyId,
      String bucket,
      SessionTicket.Mode mode,
      String principalArn,
      Optional<ObjectEncryption> encryption,
      boolean doubledSlash,
      long revocation) {
    var expires = clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.MILLIS);
    var ticket =
        new SessionTicket(
            accessKeyId, bucket, mode, principalArn, encryption, expires, doubledSlash, revocation);
    return new Credentials(
        ticket, secret(ticket.accessKeyId()), seal.seal(TicketFormat.encode(ticket)));
  }

  /**
   * Decrypts the ticket in a token, even if it has expired. Fails with InvalidRequest if the token
   * was not issued by this cluster.
   */
  public SessionTicket open(String token) {
    if (token.length() > TOKEN_CHARS_MAX) {
      throw unreadable();
    }
    return opened.get(token, this::unsealed);
  }

  private SessionTicket unsealed(String token) {
    try {
      return TicketFormat.decode(seal.open(token).orElseThrow(SessionTickets::unreadable));
    } catch (IllegalArgumentException unreadable) {
      throw unreadable();
    }
  }

  /**
   * The creator of a session with its current policies; empty if it is deleted or its temporary
   * credentials have ended, or if the access key that the session is tied to has changed.
   */
  Optional<Principal> creator(SessionTicket ticket, Identities identities) {
    var reference = ticket.principalArn();
    if (TemporaryCredentials.isReference(reference)) {
      return temporary
          .ofReference(reference)
          .filter(issued -> !temporary.expired(issued))
          .flatMap(identities::principal);
    }
    return identities
        .holder(reference)
        .filter(creator -> tiedIds.isInForce(ticket.accessKeyId(), creator, identities));
  }

  long latestRevocation() {
    return revocations.get().latest();
  }

  /**
   * Whether the session has been ended.
   *
   * @param bucket that of the request, also if the session is for an access point
   */
  boolean ended(SessionTicket ticket, String bucket, Principal creator) {
    return revocations.get().end(ticket.revocation(), bucket, creator);
  }

  /** Whether the session has expired. */
  public boolean expired(SessionTicket ticket) {
    return !clock.instant().isBefore(ticket.expires());
  }

  /** Derives the secret access key of a session from its access key ID. */
  public String secret(String accessKeyId) {
    return seal.secret(accessKeyId);
  }

  private static S3Exception unreadable() {
    return new S3Exception(S3Error.InvalidRequest, "The session token is not valid.");
  }
}
