package coffer.kms.key;

import coffer.kms.key.Arns.ByAlias;
import coffer.kms.key.Arns.ById;
import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.Stored;
import java.util.Optional;

/** The lookup of keys by the identifiers that clients use. */
public final class KeyFinder {
  private final KeyTable table;
  private final Arns arns;

  KeyFinder(KeyTable table, Arns arns) {
    this.table = table;
    this.arns = arns;
  }

  /** Finds a key by key ID, key ARN, alias name or alias ARN. */
  public Stored<KeyRecord> find(String keyId, KmsCallContext call) {
    return switch (arns.reference(keyId, call.account())) {
      case ById id -> byId(id, call);
      case ByAlias(var account, var name) -> {
        var alias = table.alias(account, name);
        if (alias.isEmpty()) {
          throw absent(table, "Alias " + arns.alias(account, name) + " is not found.");
        }
        var key = byId(new ById(account, alias.get().value().keyId()), call);
        call.resolvedAlias(key.value().arn(), name);
        yield key;
      }
    };
  }

  /**
   * Finds a key by any of its identifiers; empty if it does not exist. Throws KmsException for an
   * invalid identifier.
   */
  public Optional<KeyRecord> lookUp(String keyId, String account) {
    var found =
        switch (arns.reference(keyId, account)) {
          case ById id -> table.key(id.account(), id.keyId());
          case ByAlias(var owner, var name) ->
              table.alias(owner, name).flatMap(alias -> table.key(owner, alias.value().keyId()));
        };
    return found.map(Stored::value);
  }

  /** Finds a key by key ID or key ARN only, as required by operations that change a key. */
  public Stored<KeyRecord> findById(String keyId, KmsCallContext call) {
    return switch (arns.reference(keyId, call.account())) {
      case ById id -> byId(id, call);
      case ByAlias ignored ->
          throw new KmsException(
              Code.NotFoundException, "Invalid keyId '" + Arns.abbreviated(keyId) + "'");
    };
  }

  private Stored<KeyRecord> byId(ById id, KmsCallContext call) {
    var key =
        table
            .key(id.account(), id.keyId())
            .orElseThrow(
                () ->
                    absent(
                        table, "Key '" + arns.key(id.account(), id.keyId()) + "' does not exist"));
    call.resolvedKey(key.value().arn());
    return key;
  }

  /**
   * A node that has not loaded all keys yet answers with a retryable error, because clients treat
   * NotFoundException as final.
   */
  static KmsException absent(KeyTable table, String message) {
    return table.complete()
        ? new KmsException(Code.NotFoundException, message)
        : new KmsException(
            Code.DependencyTimeoutException,
            "This node has just started and does not know all keys yet. Try again.");
  }
}
