package coffer.node.rekey;

import coffer.iam.record.AccessKey;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.RowCodec;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.store.event.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The secrets, other than the material of symmetric keys, that an earlier root key opens in a
 * backup. What is only derived from the root key, such as the keys of sessions, has changed with
 * it.
 *
 * @param renewCredentials replaces the generated root credentials; blocks
 * @param renewAuthority replaces the certificate authority, unless it was made under the present
 *     root key; blocks
 */
public record RootSecrets(
    KeyRing ring,
    Supplier<RekeyEvent> renewCredentials,
    Supplier<List<RekeyEvent>> renewAuthority) {
  private static final RowCodec<AccessKey> ACCESS_KEYS = new RowCodec<>(AccessKey.class);
  private static final RowCodec<AnyTarget> TARGETS = new RowCodec<>(AnyTarget.class);

  /** What is read here of any kind of target. */
  record AnyTarget(@Nullable String sealed, @Nullable String url) {}

  /** An obstacle for each access key from before a time that still signs requests. */
  Findings workingAccessKeys(long beforeMillis, long nowMillis) {
    var findings = new Findings();
    leakedAccessKeys(beforeMillis)
        .filter(key -> key.active() && key.expiration().orElse(Long.MAX_VALUE) > nowMillis)
        .forEach(
            key -> findings.add(Kind.OBSTACLE.of("replace " + named(key) + ": it still works")));
    return findings;
  }

  private Stream<AccessKey> leakedAccessKeys(long beforeMillis) {
    return ring.scan("iam-key/").stream()
        .map(row -> ACCESS_KEYS.decode(row.value()))
        .filter(key -> key.createdMillis() <= beforeMillis);
  }

  private static String named(AccessKey key) {
    return "access key %s of %s in account %s"
        .formatted(key.id(), key.user().isEmpty() ? "the root user" : key.user(), key.account());
  }

  /**
   * Lists the secrets from before a time that others hold too, so that Coffer cannot renew them.
   */
  List<RekeyEvent> forPeople(Exposure exposure, long beforeMillis) {
    var secrets = new ArrayList<String>();
    leakedAccessKeys(beforeMillis)
        .forEach(
            key -> secrets.add((key.active() ? "replace " : "delete the inactive ") + named(key)));
    for (var stored : new KeyTable(ring).allKeys()) {
      var key = stored.value();
      if (key.spec() != KeySpec.SYMMETRIC_DEFAULT) {
        if (key.createdMillis() <= beforeMillis) {
          secrets.add("replace the %s key %s".formatted(key.spec(), key.arn()));
        }
      } else if (exposure.needsImport(key)) {
        secrets.add("import new material into %s, and rotate it".formatted(key.arn()));
      }
    }
    for (var row : ring.scan(Target.ROWS)) {
      var target = TARGETS.decode(row.value());
      var id = row.id().substring(Target.ROWS.length());
      if (target.sealed() != null) {
        secrets.add("replace the secret of the target " + id);
      }
      if (target.url() != null) {
        secrets.add("replace the URL of the target " + id + ", if it contains a token");
      }
    }
    return secrets.stream().map(Kind.MANUAL::of).toList();
  }
}
