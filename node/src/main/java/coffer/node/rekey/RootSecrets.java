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

  /**
   * Lists the secrets from before a time that others hold too, so that Coffer cannot renew them.
   */
  List<RekeyEvent> forPeople(Exposure exposure, long beforeMillis) {
    var secrets = new ArrayList<String>();
    for (var row : ring.scan("iam-key/")) {
      var key = ACCESS_KEYS.decode(row.value());
      if (key.createdMillis() <= beforeMillis) {
        secrets.add(
            "replace access key %s of %s in account %s"
                .formatted(
                    key.id(), key.user().isEmpty() ? "the root user" : key.user(), key.account()));
      }
    }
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
