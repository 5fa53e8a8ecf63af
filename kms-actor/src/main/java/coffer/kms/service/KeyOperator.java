package coffer.kms.service;

import coffer.policy.Principal;
import java.util.List;

/**
 * The caller as whom a node re-encrypts objects after a leak. {@link SealedKeys} serves it whatever
 * a key's policy and state are, and audits that. What it decrypts must never leave the node.
 */
public final class KeyOperator {
  private static final String NAME = "rekey.coffer";

  /** Only this instance has the privilege, so no principal that is built from a request can. */
  public static final Principal PRINCIPAL =
      new Principal(Principal.Type.SERVICE, "", NAME, NAME, NAME, List.of());

  private KeyOperator() {}

  @SuppressWarnings("ReferenceEquality")
  static boolean is(Principal caller) {
    return caller == PRINCIPAL;
  }
}
