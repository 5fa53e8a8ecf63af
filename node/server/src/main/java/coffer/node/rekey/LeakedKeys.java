package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.Stored;
import coffer.kms.service.MaterialRetirement;
import coffer.kms.service.S3Keys;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The KMS keys that a leak concerns, and the changes to them. Changes block. */
public record LeakedKeys(
    KeyRing ring, S3Keys names, MaterialRetirement retirement, SameReaders readers) {
  /** Finds a key that can encrypt objects by its ID, ARN or alias. */
  KeyRecord find(String keyId, String account) {
    var key =
        names
            .arn(keyId, account)
            .flatMap(new KeyStates(ring)::key)
            .orElseThrow(
                () ->
                    AdminException.notFound(
                        "the key %s cannot be found. Name a key of another account by its ARN"
                            .formatted(keyId)));
    if (key.spec() != KeySpec.SYMMETRIC_DEFAULT) {
      throw AdminException.invalid(
          key.arn()
              + " is no symmetric encryption key, so no object uses it: replace and disable it");
    }
    return key;
  }

  /** The leaked keys that can encrypt objects, including Coffer's own for SSE-S3. */
  List<KeyRecord> of(Leak leak) {
    var table = new KeyTable(ring);
    return Stream.concat(table.storeKey().stream(), table.allKeys().stream())
        .map(Stored::value)
        .filter(key -> leak.covers(key.arn()) && key.spec() == KeySpec.SYMMETRIC_DEFAULT)
        .toList();
  }

  List<String> aliases(KeyRecord key) {
    return new KeyTable(ring).aliasNames(key);
  }

  /** The ids of all imported material, including that which waits for the next rotation. */
  Set<String> importedMaterials(Leak leak) {
    var ids = new HashSet<String>();
    for (var key : of(leak)) {
      var external = key.external();
      if (external != null) {
        Stream.concat(key.materials().stream(), Stream.ofNullable(external.next()))
            .map(KeyMaterial::id)
            .forEach(ids::add);
      }
    }
    return ids;
  }

  /**
   * @param run empty if none has begun for this leak
   */
  Exposure exposure(Leak leak, Optional<Run> run) {
    return new Exposure(
        leak,
        new KeyStates(ring),
        run.filter(begun -> begun.stage() != Run.Stage.ROTATING).isPresent(),
        run.map(Run::importedMaterials).orElse(Set.of()));
  }

  /** Gives new material to the keys whose material Coffer generates, and returns their number. */
  int rotateGenerated(Leak leak) {
    var generated = of(leak).stream().filter(key -> key.external() == null).toList();
    generated.forEach(this::retire);
    return generated.size();
  }

  /** Retires the leaked material of the imported keys that their owners have rotated by now. */
  void retireImported(Exposure exposure) {
    of(exposure.leak()).stream()
        .filter(
            key ->
                key.materials().stream()
                    .map(KeyMaterial::id)
                    .anyMatch(
                        id ->
                            exposure.importedMaterials().contains(id)
                                && !exposure.keys().isRetired(id)))
        .filter(key -> !exposure.needsImport(key))
        .forEach(this::retire);
  }

  private void retire(KeyRecord key) {
    retirement.rotateAndRetire(key.arn()).toCompletableFuture().join();
  }

  /** Throws if the objects are to move to a key under which others could read them. */
  void requireSafeTarget(Leak leak) {
    var keyArn = leak.keyArn();
    var targetArn = leak.targetArn();
    if (keyArn == null || targetArn == null) {
      return;
    }
    var objection = objection(leak, find(keyArn, ""), find(targetArn, ""));
    if (objection.isPresent()) {
      throw AdminException.conflict(
          "the objects cannot move to %s: %s. Without a target, they keep their key and its readers, and get new material"
              .formatted(targetArn, objection.get()));
    }
  }

  private Optional<String> objection(Leak leak, KeyRecord from, KeyRecord to) {
    var runs = new Runs(ring);
    if (from.arn().equals(to.arn())) {
      return Optional.of("it is the same key");
    }
    if (from.awsManaged() || to.awsManaged()) {
      return Optional.of("one of the keys is aws/s3");
    }
    if (to.state() != KeyState.ENABLED) {
      return Optional.of("it is not enabled");
    }
    if (to.external() != null) {
      return Optional.of("its material is imported, and may expire or have leaked too");
    }
    if (from.state() != KeyState.ENABLED
        && runs.find(leak)
            .filter(run -> run.stage() != Run.Stage.COMPLETE && to.arn().equals(run.disabledFor()))
            .isEmpty()) {
      return Optional.of(
          "the old key is not enabled, so a move would make unreadable objects readable");
    }
    return readers.difference(from, to);
  }

  void disable(KeyRecord key) {
    var table = new KeyTable(ring);
    var stored = table.key(key.account(), key.keyId()).orElseThrow();
    if (stored.value().state() == KeyState.ENABLED) {
      var change = table.change(stored, stored.value().withState(KeyState.DISABLED));
      if (!table.write(List.of(change)).toCompletableFuture().join()) {
        throw AdminException.conflict(key.arn() + " was changed meanwhile: repeat the command");
      }
    }
  }
}
