package coffer.kms.key;

import coffer.iam.IamException;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.asymmetric.KeySecrets;
import coffer.kms.grant.GrantTable;
import coffer.kms.grant.GrantTokens;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyTable;
import coffer.policy.PolicySyntaxException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The dependencies shared by all KMS operations. */
public record KmsEnvironment(
    KeyTable table,
    Arns arns,
    KeyFinder keys,
    KeyAccess access,
    GrantTable grants,
    GrantTokens grantTokens,
    KeyRingTransaction transaction,
    SymmetricKeys symmetric,
    KeySecrets secrets,
    KeyMaterialGenerator materials,
    MaterialSealer sealer,
    KeyUses uses,
    SecureRandom random,
    Clock clock,
    KeyHolds holds) {
  /** The purpose that grant tokens are sealed for, in the place of a key ARN. */
  private static final String GRANT_TOKEN = "coffer:grant-token";

  /** An environment in which nothing holds a key. */
  public KmsEnvironment(
      KeyTable table,
      Arns arns,
      KeyFinder keys,
      KeyAccess access,
      GrantTable grants,
      GrantTokens grantTokens,
      KeyRingTransaction transaction,
      SymmetricKeys symmetric,
      KeySecrets secrets,
      KeyMaterialGenerator materials,
      MaterialSealer sealer,
      KeyUses uses,
      SecureRandom random,
      Clock clock) {
    this(
        table,
        arns,
        keys,
        access,
        grants,
        grantTokens,
        transaction,
        symmetric,
        secrets,
        materials,
        sealer,
        uses,
        random,
        clock,
        KeyHolds.NONE);
  }

  public static KmsEnvironment of(
      KeyRing ring, MaterialSealer sealer, SecureRandom random, Clock clock, String region) {
    return of(ring, sealer, random, clock, region, new PrincipalBinding(ring));
  }

  /** An environment with the given binding for the principals of key policies and grants. */
  public static KmsEnvironment of(
      KeyRing ring,
      MaterialSealer sealer,
      SecureRandom random,
      Clock clock,
      String region,
      PrincipalBinding principals) {
    return of(ring, sealer, random, clock, region, principals, () -> true);
  }

  /**
   * The same for a node of a cluster, whose other nodes may run an earlier release.
   *
   * @param allReadSalts whether all nodes can read version 2 of {@link CiphertextBlob}
   */
  public static KmsEnvironment of(
      KeyRing ring,
      MaterialSealer sealer,
      SecureRandom random,
      Clock clock,
      String region,
      PrincipalBinding principals,
      BooleanSupplier allReadSalts) {
    var arns = new Arns(region);
    var table = new KeyTable(ring);
    var grants = new GrantTable(ring, principals);
    var tokens =
        new GrantTokens(
            ring,
            token -> sealer.seal(token, GRANT_TOKEN, ""),
            token -> sealer.openToken(token, GRANT_TOKEN, ""),
            random,
            clock);
    return new KmsEnvironment(
        table,
        arns,
        new KeyFinder(table, arns),
        new KeyAccess(new KmsRequestContext.ServerContext(clock, region, table), grants, tokens),
        grants,
        tokens,
        new KeyRingTransaction(ring),
        new SymmetricKeys(sealer, random, allReadSalts),
        new KeySecrets(key -> sealer.open(key.current().sealed(), key.arn(), key.current().id())),
        new KeyMaterialGenerator(sealer, random, clock),
        sealer,
        new KeyUses(ring, table, arns, clock),
        random,
        clock);
  }

  /** Returns an environment that destroys no key with one of these holds. */
  public KmsEnvironment with(KeyHolds known) {
    return new KmsEnvironment(
        table,
        arns,
        keys,
        access,
        grants,
        grantTokens,
        transaction,
        symmetric,
        secrets,
        materials,
        sealer,
        uses,
        random,
        clock,
        known);
  }

  /** Binds the principals of key policies and grants. */
  public PrincipalBinding binding() {
    return grants.binding();
  }

  /** See {@link PrincipalBinding#boundPolicy}. */
  public String boundPolicy(String submitted) {
    try {
      return whenKnown(() -> binding().boundPolicy(submitted));
    } catch (PolicySyntaxException wrong) {
      throw new KmsException(
          KmsException.Code.MalformedPolicyDocumentException, String.valueOf(wrong.getMessage()));
    }
  }

  /** The name to store for a principal of a new grant. */
  public String boundPrincipal(String arn) {
    var name = whenKnown(() -> binding().bound(arn).name());
    var refusal = binding().refusal(arn);
    if (refusal.isPresent()) {
      throw new KmsException(
          KmsException.Code.InvalidArnException,
          "ARN does not refer to a valid principal: " + refusal.get());
    }
    return name;
  }

  private static String whenKnown(Supplier<String> bound) {
    try {
      return bound.get();
    } catch (IamException notYet) {
      throw new KmsException(
          KmsException.Code.DependencyTimeoutException, String.valueOf(notYet.getMessage()));
    }
  }
}
