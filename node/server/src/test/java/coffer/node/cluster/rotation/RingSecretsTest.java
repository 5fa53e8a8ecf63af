package coffer.node.cluster.rotation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.iam.record.AccessKey;
import coffer.kms.envelope.TamperedException;
import coffer.kms.key.RootKeySealer;
import coffer.kms.ring.ExternalOrigin;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyUsage;
import coffer.kms.ring.RowCodec;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.store.event.Bound;
import coffer.store.event.Site;
import coffer.store.event.TargetSecrets;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The move of each kind of secret in the key ring to a new root key. */
final class RingSecretsTest {
  private static final byte[] SECRET = {1, 2, 3};
  private static final RowCodec<KeyRecord> KEYS = new RowCodec<>(KeyRecord.class);

  private final RootKey old;
  private final RootKey next;
  private final RingSecrets secrets;

  RingSecretsTest(@TempDir Path data) throws IOException {
    old = RootKeys.open(new GeneratedFile(), data);
    next = RootKeyRotation.switchTo(RootKeyRotation.generate(), old, new GeneratedFile(), data);
    RootKeyRotation.reach(Stage.REWRAPPING, next, data);
    secrets = new RingSecrets(next);
  }

  private KeyMaterial material(String id) {
    var sealed = new RootKeySealer(old).seal(SECRET, "arn", id);
    return new KeyMaterial(id, sealed, 0, KeyMaterial.Origin.FIRST);
  }

  private static Row row(String id, List<KeyMaterial> materials, @Nullable ExternalOrigin origin) {
    var key =
        new KeyRecord(
            "",
            "",
            "arn",
            false,
            KeyState.ENABLED,
            KeySpec.SYMMETRIC_DEFAULT,
            KeyUsage.ENCRYPT_DECRYPT,
            "",
            0,
            null,
            0,
            "",
            KeyRecord.Rotation.OFF,
            materials,
            Map.of(),
            origin);
    return new Row(id, 1, KEYS.encode(key));
  }

  private void assertMoved(String purpose, byte[] sealed) {
    assertArrayEquals(SECRET, next.alone().unwrap(purpose, sealed));
    assertThrows(TamperedException.class, () -> old.unwrap(purpose, sealed));
  }

  @Test
  void importedKeyMovesWithItsIdentityAndItsNextMaterial() {
    var origin = new ExternalOrigin(material("identity").sealed(), material("c"));
    var row = row("key-v2/1/2", List.of(material("a").deleted(), material("b")), origin);

    var moved = secrets.renewed(row, InstantSource.system());

    assertEquals(row.value().length, moved.value().length);
    var key = KEYS.decode(moved.value());
    var external = Objects.requireNonNull(key.external());
    assertMoved("kms-material/arn/b", key.current().sealed());
    assertMoved("kms-material/arn/c", Objects.requireNonNull(external.next()).sealed());
    assertMoved("kms-material/arn/identity", external.identityKey());
  }

  @Test
  void secretOfATargetMoves() {
    var codec = new RowCodec<>(Site.class);
    var sealed = new TargetSecrets(old).seal("site/paris", "secret");
    var endpoint = URI.create("https://example.org");
    var site =
        new Site(
            "paris",
            endpoint,
            "eu",
            "id",
            sealed,
            null,
            0,
            List.of(),
            Bound.USUAL,
            false,
            Map.of());
    var row = secrets.rewrapped(new Row("target/site/paris", 1, codec.encode(site)));
    var moved = codec.decode(row.value());
    assertEquals("secret", new TargetSecrets(next.alone()).open(moved));
    assertThrows(TamperedException.class, () -> new TargetSecrets(old).open(moved));
  }

  @Test
  void secretAccessKeyMoves() {
    var codec = new RowCodec<>(AccessKey.class);
    var key = new AccessKey("AKIA1", "", "", true, old.wrap("iam-secret/AKIA1", SECRET), 0);

    var moved = secrets.rewrapped(new Row("iam-key/AKIA1", 1, codec.encode(key)));

    assertMoved("iam-secret/AKIA1", codec.decode(moved.value()).sealed());
  }

  @Test
  void secretOfTheRootCredentialsMoves() {
    record Credentials(String accessKeyId, byte[] sealed) {}
    var codec = new RowCodec<>(Credentials.class);
    var root = new Credentials("AKIA1", old.wrap("root-credentials/AKIA1", SECRET));

    var moved = secrets.rewrapped(new Row("root-credentials", 1, codec.encode(root)));

    assertMoved("root-credentials/AKIA1", codec.decode(moved.value()).sealed());
  }

  @Test
  void storeKeyGetsNewMaterialOnce() {
    var once =
        secrets.renewed(row("store-key", List.of(material("a")), null), InstantSource.system());

    var materials = KEYS.decode(once.value()).materials();
    assertEquals(2, materials.size());
    assertMoved("kms-material/arn/a", materials.getFirst().sealed());
    assertArrayEquals(once.value(), secrets.renewed(once, InstantSource.system()).value());
  }
}
