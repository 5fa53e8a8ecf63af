package coffer.http.auth;

import coffer.cache.Caches;
import coffer.kms.ring.DecodedRows;
import coffer.kms.ring.RowCodec;
import coffer.store.identity.IssuingKey;
import coffer.store.identity.TemporaryTicket;
import com.github.benmanes.caffeine.cache.Cache;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The issuer and verifier of the temporary credentials of STS. They are stateless, like {@linkplain
 * SessionTickets sessions}: the token holds the ticket, as deflated JSON with a version byte, and
 * the secret access key is derived from the access key ID. Thread-safe.
 */
public final class TemporaryCredentials {
  /** Maximum length of the packed ticket, which limits session policies and tags. */
  public static final int PACKED_BYTES_MAX = 2800;

  private static final int TOKEN_CHARS_MAX = 4096;
  private static final int UNPACKED_BYTES_MAX = 64 * 1024;
  private static final int OPENED_HEAP_DIVISOR = 256;
  private static final int CODE_AT = 15;
  private static final int CODE_CHARS = 5;
  private static final String REFERENCE = "sts:";
  private static final RowCodec<TemporaryTicket> CODEC = new RowCodec<>(TemporaryTicket.class);

  private final TokenSeal seal;
  private final Clock clock;

  /** A cache of tickets by token, because clients send the same token with every request. */
  private final Cache<String, Opened> opened =
      Caches.<String, Opened>ofHeap(
              OPENED_HEAP_DIVISOR, (token, of) -> 2L * token.length() + bytes(of.ticket()))
          .build();

  /**
   * The content of a token.
   *
   * @param reference the ticket as text, for the sessions of S3 that its holder creates
   */
  record Opened(TemporaryTicket ticket, String reference) {}

  TemporaryCredentials(TokenSeal seal, Clock clock) {
    this.seal = seal;
    this.clock = clock;
  }

  /**
   * New credentials, as returned by STS.
   *
   * @param secret the secret access key, revealed only in the response of STS
   * @param packedPercent the part of the largest possible ticket that this one takes
   */
  public record Credentials(
      TemporaryTicket ticket, String secret, String token, int packedPercent) {
    @Override
    public String toString() {
      return "Credentials[" + ticket.accessKeyId() + "]";
    }
  }

  /** Generates an ID that has 55 random bits, and ends with a code over them and the account. */
  public String newAccessKeyId(String account) {
    return withCode(seal.newAccessKeyId(), account);
  }

  /** Whether the ID has the account's code. That of another account has it once in 2^25 cases. */
  public boolean isOfAccount(String accessKeyId, String account) {
    return accessKeyId.length() > CODE_AT && withCode(accessKeyId, account).equals(accessKeyId);
  }

  private String withCode(String id, String account) {
    var start = id.substring(0, CODE_AT);
    // With its line break the text is no access key ID, whose secret the code would be a part of.
    return start + seal.code(start + "\n" + account, CODE_CHARS);
  }

  /** Issues credentials; empty if session policies and tags are too large for a token. */
  public Optional<Credentials> issue(TemporaryTicket ticket) {
    var packed = packed(ticket);
    return packed.length > PACKED_BYTES_MAX
        ? Optional.empty()
        : Optional.of(
            new Credentials(
                ticket,
                secret(ticket.accessKeyId()),
                seal.seal(packed),
                100 * packed.length / PACKED_BYTES_MAX));
  }

  /** Decrypts a token, even if it has expired; empty if it was not issued by this cluster. */
  Optional<Opened> open(String token) {
    if (token.length() > TOKEN_CHARS_MAX) {
      return Optional.empty();
    }
    var known = opened.getIfPresent(token);
    if (known != null) {
      return Optional.of(known);
    }
    var found =
        seal.open(token)
            .flatMap(
                packed -> unpacked(packed).map(ticket -> new Opened(ticket, reference(packed))));
    found.ifPresent(content -> opened.put(token, content));
    return found;
  }

  /** A ticket can be much larger than its token, which is deflated. */
  private static long bytes(TemporaryTicket ticket) {
    return DecodedRows.bytes(CODEC.encode(ticket));
  }

  /** The access key that a caller signs with, or that its temporary credentials end with. */
  public Optional<IssuingKey> origin(Caller caller) {
    if (!(caller instanceof Caller.Iam signer)) {
      return Optional.empty();
    }
    return isReference(signer.reference())
        ? ofReference(signer.reference()).map(TemporaryTicket::issuingKey)
        : signer.key().map(IssuingKey::of);
  }

  boolean expired(TemporaryTicket ticket) {
    return clock.millis() >= ticket.expiresMillis();
  }

  String secret(String accessKeyId) {
    return seal.secret(accessKeyId);
  }

  private static String reference(byte[] packed) {
    return REFERENCE + Base64.getUrlEncoder().withoutPadding().encodeToString(packed);
  }

  static boolean isReference(String text) {
    return text.startsWith(REFERENCE);
  }

  Optional<TemporaryTicket> ofReference(String reference) {
    return unpacked(Base64.getUrlDecoder().decode(reference.substring(REFERENCE.length())));
  }

  private static byte[] packed(TemporaryTicket ticket) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(bytes)) {
      out.write(CODEC.encode(ticket));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  private static Optional<TemporaryTicket> unpacked(byte[] packed) {
    try (var in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return Optional.of(CODEC.decode(in.readNBytes(UNPACKED_BYTES_MAX)));
    } catch (IOException | IllegalStateException ofAnotherRelease) {
      return Optional.empty();
    }
  }
}
