package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyDestruction;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsParameters;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ScheduleKeyDeletion operation: disables a key and deletes it after a waiting period of 7 to
 * 30 days.
 */
public final class ScheduleKeyDeletion
    implements KmsOperation<ScheduleKeyDeletion.Request, ScheduleKeyDeletion.Response> {
  private final KmsEnvironment kms;

  public ScheduleKeyDeletion(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(@Nullable String keyId, @Nullable Integer pendingWindowInDays)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters()
          .with("keyId", keyId)
          .with("pendingWindowInDays", pendingWindowInDays)
          .map();
    }
  }

  /** The response. */
  record Response(String keyId, Instant deletionDate, String keyState, int pendingWindowInDays) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    int days = Constraints.range(request.pendingWindowInDays(), 30, "pendingWindowInDays", 1, 365);
    if (days < 7 || days > 30) {
      throw new KmsException(
          KmsException.Code.ValidationException, "PendingWindowInDays must be between 7 and 30");
    }

    Supplier<Stored<KeyRecord>> find = () -> authorized(keyId, days, call);
    // A version that is locked meanwhile is found when the waiting period ends.
    return kms.transaction()
        .run(() -> KeyRingTransaction.Change.none(find.get()))
        .thenCompose(key -> new KeyDestruction(kms).requireNoHold(key.value()))
        .thenCompose(_ -> kms.transaction().run(() -> scheduled(find.get(), days)));
  }

  private Stored<KeyRecord> authorized(String keyId, int days, KmsCallContext call) {
    var key = kms.keys().findById(keyId, call);
    kms.access()
        .require(
            "kms:ScheduleKeyDeletion",
            key.value(),
            call,
            KmsParameters.of(KmsParameters.PENDING_WINDOW, days));
    KeyStateRules.requireNotPendingDeletion(key.value());
    return key;
  }

  private KeyRingTransaction.Change<Response> scheduled(Stored<KeyRecord> key, int days) {
    var date = kms.clock().instant().plus(Duration.ofDays(days));
    return KeyRingTransaction.Change.of(
        kms.table().change(key, key.value().pendingDeletion(date.toEpochMilli(), days)),
        new Response(key.value().arn(), date, KeyState.PENDING_DELETION.wireName(), days));
  }
}
