package coffer.store.object;

import coffer.kms.envelope.CustomerKey;
import coffer.policy.Principal;
import java.util.Optional;

/**
 * The caller on whose behalf data is encrypted or decrypted.
 *
 * @param principal the principal of the KMS calls
 * @param customerKey the key in the request, if the object uses SSE-C
 */
public record Requester(Principal principal, Optional<CustomerKey> customerKey) {

  /** Creates a requester without a customer key. */
  public static Requester of(Principal principal) {
    return new Requester(principal, Optional.empty());
  }
}
