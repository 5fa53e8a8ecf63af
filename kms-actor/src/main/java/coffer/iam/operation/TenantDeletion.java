package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.Account;
import coffer.iam.record.Account.State;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The deletion of an account. It must be suspended, so that it acquires nothing while it is
 * examined. The first write marks it as deleted; its identities follow in batches, and a repeated
 * call removes what an interrupted one has left. No KMS key is destroyed: objects in the buckets of
 * others may depend on it.
 */
record TenantDeletion(KeyRing ring, IamDirectory directory) {
  static final String NAME = "DeleteAccount";

  private static final int BATCH = 200;

  IamOperation operation() {
    return tenants().aboutOne(NAME, call -> step(tenants().id(call), call));
  }

  private Tenants tenants() {
    return new Tenants(directory.accounts());
  }

  /**
   * Deletes the account that an authorized call names, if it owns nothing.
   *
   * @param step decides and writes {@link #operation} for a call
   */
  CompletionStage<Fields> perform(IamCall call, Step step) {
    var id = tenants().id(call);
    // The name is free after the first write.
    var byId =
        new IamCall(call.caller(), new IamParameters(Map.of("AccountId", id)), call.origin());
    directory.accounts().existing(id).ifPresent(this::requireNotConfigured);
    return directory
        .accounts()
        .host()
        .anyProperty(id)
        .thenCompose(
            property -> {
              if (property.isPresent() && directory.accounts().existing(id).isPresent()) {
                throw conflict(id, "it owns " + property.get() + ". Delete that first.");
              }
              return untilGone(id, () -> step.apply(byId));
            });
  }

  /** One write of the deletion. */
  @FunctionalInterface
  interface Step {
    CompletionStage<Fields> apply(IamCall call);
  }

  private CompletionStage<Fields> untilGone(String id, Supplier<CompletionStage<Fields>> step) {
    return step.get()
        .thenCompose(
            answer ->
                remains(id).isEmpty()
                    ? CompletableFuture.completedFuture(answer)
                    : untilGone(id, step));
  }

  private Outcome step(String id, IamCall call) {
    var remains = remains(id);
    var accounts = directory.accounts();
    if (accounts.find(id).isPresent() && accounts.existing(id).isEmpty() && !remains.isEmpty()) {
      return new Outcome(remains, new Fields());
    }
    var stored = tenants().named(call);
    var account = stored.value();
    requireNoKeys(id);
    if (account.state() != State.SUSPENDED) {
      throw conflict(id, "it is active. Suspend it first.");
    }
    var writes = new ArrayList<>(remains);
    writes.add(accounts.change(stored, account.deleted()));
    accounts.nameRemoval(account).ifPresent(writes::add);
    return new Outcome(writes, new Fields());
  }

  private void requireNotConfigured(Account account) {
    if (directory.accounts().isConfigured(account.id())) {
      throw new IamException(
          Code.UnmodifiableEntity,
          "Account %s is defined in the configuration of the nodes, and cannot be deleted through the API."
              .formatted(account.id()));
    }
  }

  private void requireNoKeys(String id) {
    for (Stored<KeyRecord> stored : new KeyTable(ring).keys(id)) {
      var key = stored.value();
      if (!key.awsManaged() && key.state() != KeyState.PENDING_DELETION) {
        throw conflict(id, "it owns the KMS key " + key.keyId() + ". Schedule its deletion first.");
      }
    }
  }

  private static IamException conflict(String id, String why) {
    return new IamException(Code.DeleteConflict, "Cannot delete account " + id + ": " + why);
  }

  /** The removals of the next batch of an account's access keys and identities. */
  private List<Write> remains(String id) {
    var writes = new ArrayList<Write>();
    for (var key : directory.accessKeys(id).limit(BATCH).toList()) {
      writes.add(directory.keyTable().removal(key));
      directory.useRemoval(key.value().id()).ifPresent(writes::add);
    }
    ring.contents()
        .rows("iam/" + id + "/")
        .after("")
        .limit(BATCH)
        .forEach(row -> writes.add(new Write(row.id(), row.version(), null)));
    return writes;
  }
}
