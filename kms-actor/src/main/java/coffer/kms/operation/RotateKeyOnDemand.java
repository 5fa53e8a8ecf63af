package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The RotateKeyOnDemand operation: rotates the key material immediately, at most 25 times per key.
 * The automatic schedule stays unchanged.
 */
public final class RotateKeyOnDemand
    implements KmsOperation<RotateKeyOnDemand.Request, RotateKeyOnDemand.Response> {
  private static final int ROTATIONS_MAX = 25;

  private final KmsEnvironment kms;

  public RotateKeyOnDemand(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(@Nullable String keyId) implements KmsRequest.OfKey {}

  /** The response. */
  record Response(String keyId) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    var keyId = Constraints.keyId(request.keyId(), "keyId");
    return kms.transaction()
        .runWithinQuota(
            () -> {
              var key = kms.keys().findById(keyId, call);
              kms.access().require("kms:RotateKeyOnDemand", key.value(), call);
              KeyStateRules.requireRotatable(key.value());
              KeyStateRules.requireEnabled(key.value());
              long rotations =
                  key.value().materials().stream()
                      .filter(material -> material.origin() == KeyMaterial.Origin.ON_DEMAND)
                      .count();
              if (rotations >= ROTATIONS_MAX) {
                throw new KmsException(
                    Code.LimitExceededException,
                    "The on-demand rotations limit has been reached for the given keyId. No more"
                        + " on-demand rotations can be performed for this key: "
                        + key.value().arn());
              }
              return KeyRingTransaction.Change.of(
                  kms.table().change(key, rotated(key.value())), new Response(key.value().arn()));
            });
  }

  /** Imported material must be there already; other material is generated. */
  private KeyRecord rotated(KeyRecord key) {
    var external = key.external();
    if (external == null) {
      return key.rotatedTo(
          kms.materials().generate(key.spec(), key.arn(), KeyMaterial.Origin.ON_DEMAND));
    }
    if (external.next() == null) {
      throw new KmsException(
          Code.KMSInvalidStateException,
          "No available key material pending rotation for the key: " + key.arn() + ".");
    }
    return key.rotatedTo(external.next().rotatedTo(kms.clock().millis()))
        .withExternal(external.withNext(null));
  }
}
