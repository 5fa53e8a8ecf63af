package coffer.node.cluster.credentials;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.kms.rootkey.RootKey;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The row {@code root-credentials} of the key ring, which exists from the first rotation on. Its
 * secret is encrypted under the root key.
 */
public record RootCredentialsRow(KeyRing ring, RootKey rootKey) {
  public static final String ID = "root-credentials";
  private static final RowCodec<Sealed> CODEC = new RowCodec<>(Sealed.class);

  /** The content of the row. */
  public record Sealed(String accessKeyId, byte[] sealed) {
    public static Sealed of(KeyRing.Row row) {
      return CODEC.decode(row.value());
    }
  }

  /** Returns the credentials of the last rotation that this node has applied. */
  Optional<Credentials> read() {
    return ring.read(ID).map(Sealed::of).map(this::open);
  }

  private Credentials open(Sealed row) {
    var secret = rootKey.unwrap(purpose(row.accessKeyId()), row.sealed());
    return new Credentials(row.accessKeyId(), new String(secret, StandardCharsets.US_ASCII));
  }

  /** Completes with false if the row was changed meanwhile. */
  CompletionStage<Boolean> write(Credentials credentials) {
    var id = credentials.accessKeyId();
    var sealed =
        rootKey.wrap(purpose(id), credentials.secret().getBytes(StandardCharsets.US_ASCII));
    long version = ring.read(ID).map(KeyRing.Row::version).orElse(0L);
    return ring.write(
        List.of(new KeyRing.Write(ID, version, CODEC.encode(new Sealed(id, sealed)))));
  }

  /** The purpose under which the root key wraps the secret. */
  public static String purpose(String accessKeyId) {
    return ID + "/" + accessKeyId;
  }
}
