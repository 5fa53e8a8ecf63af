package coffer.kms.key;

import static coffer.policy.ConditionKey.always;
import static coffer.policy.ConditionKey.maybe;
import static coffer.policy.ConditionKey.member;

import coffer.policy.ConditionKey.Finder;
import coffer.policy.ConditionType;
import coffer.policy.ResourceType;
import coffer.policy.ServiceTable;
import java.util.List;

/**
 * The actions and condition keys of KMS. The condition keys of enclaves are valid in policies, but
 * no request has them, because Coffer lacks enclaves.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/service-authorization/latest/reference/list_kms.html">Service
 *     Authorization Reference: AWS KMS</a>
 */
public final class KmsTable {
  private static final ResourceType KEY = ResourceType.of("arn:aws:kms:*:*:key/*");
  private static final ResourceType ALIAS = ResourceType.of("arn:aws:kms:*:*:alias/*");
  private static final ResourceType ACCOUNT = ResourceType.ofAccount("*");

  private static final String OF_KEYS =
      """
      CancelKeyDeletion CreateGrant Decrypt DeleteImportedKeyMaterial DeriveSharedSecret DescribeKey
      DisableKey DisableKeyRotation EnableKey EnableKeyRotation Encrypt GenerateDataKey
      GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext GenerateDataKeyWithoutPlaintext
      GenerateMac GetKeyLastUsage GetKeyPolicy GetKeyRotationStatus GetParametersForImport
      GetPublicKey ImportKeyMaterial ListGrants ListKeyPolicies ListKeyRotations ListResourceTags
      PutKeyPolicy ReEncryptFrom ReEncryptTo ReplicateKey RetireGrant RevokeGrant RotateKeyOnDemand
      ScheduleKeyDeletion Sign SynchronizeMultiRegionKey TagResource UntagResource
      UpdateKeyDescription UpdatePrimaryRegion Verify VerifyMac
      """;
  private static final String OF_ALIASES = "CreateAlias DeleteAlias UpdateAlias";
  private static final String OF_ACCOUNTS =
      """
      ConnectCustomKeyStore CreateCustomKeyStore CreateKey DeleteCustomKeyStore
      DescribeCustomKeyStores DisconnectCustomKeyStore GenerateRandom ListAliases ListKeys
      ListRetirableGrants UpdateCustomKeyStore
      """;

  private static final String WITH_KEY = OF_KEYS + OF_ALIASES;
  private static final String WITH_KEY_OR_NEW = WITH_KEY + " CreateKey";

  private static final String ENCRYPTING =
      """
      Decrypt Encrypt GenerateDataKey GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext
      GenerateDataKeyWithoutPlaintext ReEncryptFrom ReEncryptTo
      """;

  private static final String KEY_PAIRS = "GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext";

  private static final String WITH_CONTEXT = ENCRYPTING + "CreateGrant RetireGrant";

  private static final String OF_GRANTS = "CreateGrant RetireGrant";

  private static final String BY_ALIAS =
      ENCRYPTING
          + OF_ALIASES
          + " DeriveSharedSecret DescribeKey GenerateMac GetPublicKey Sign Verify VerifyMac";

  static final ServiceTable<KmsRequestContext> TABLE =
      ServiceTable.<KmsRequestContext>of("kms")
          .actions(KEY, OF_KEYS)
          .actions(KEY.or(ALIAS), OF_ALIASES)
          .actions(ACCOUNT, OF_ACCOUNTS)
          .key("kms:CallerAccount", ConditionType.STRING, maybe(KmsRequestContext::callerAccount))
          .key("kms:ViaService", ConditionType.STRING, maybe(KmsRequestContext::service))
          .key("kms:KeySpec", ConditionType.STRING, WITH_KEY_OR_NEW, maybe(KmsRequestContext::spec))
          .key(
              "kms:KeyUsage",
              ConditionType.STRING,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::usage))
          .key(
              "kms:CustomerMasterKeySpec",
              ConditionType.STRING,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::spec))
          .key(
              "kms:CustomerMasterKeyUsage",
              ConditionType.STRING,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::usage))
          .key(
              "kms:KeyOrigin",
              ConditionType.STRING,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::origin))
          .key(
              "kms:MultiRegion",
              ConditionType.BOOL,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::multiRegion))
          .key(
              "kms:MultiRegionKeyType",
              ConditionType.STRING,
              WITH_KEY_OR_NEW,
              maybe(KmsRequestContext::multiRegionKeyType))
          .key(
              "kms:RequestAlias",
              ConditionType.STRING,
              BY_ALIAS,
              maybe(KmsRequestContext::requestAlias))
          .key(
              "kms:ResourceAliases",
              ConditionType.STRING,
              WITH_KEY,
              (of, member) -> of.resourceAliases())
          .key(
              "kms:EncryptionAlgorithm",
              ConditionType.STRING,
              ENCRYPTING,
              always(
                  of ->
                      of.parameter(KmsParameters.ENCRYPTION_ALGORITHM)
                          .orElse(EncryptionAlgorithm.SYMMETRIC_DEFAULT.name())))
          .key(
              "kms:EncryptionContext:",
              ConditionType.TEXT,
              WITH_CONTEXT,
              (of, member) -> of.pairs().values(member))
          .key(
              "kms:EncryptionContextKeys",
              ConditionType.TEXT,
              WITH_CONTEXT,
              (of, member) -> List.copyOf(of.encryptionContext().keySet()))
          .key(
              "kms:ReEncryptOnSameKey",
              ConditionType.BOOL,
              "ReEncryptFrom ReEncryptTo",
              parameter(KmsParameters.SAME_KEY))
          .key(
              "kms:BypassPolicyLockoutSafetyCheck",
              ConditionType.BOOL,
              "CreateKey PutKeyPolicy",
              parameter(KmsParameters.BYPASS))
          .key(
              "kms:ScheduleKeyDeletionPendingWindowInDays",
              ConditionType.NUMERIC,
              "ScheduleKeyDeletion",
              parameter(KmsParameters.PENDING_WINDOW))
          .key(
              "kms:RotationPeriodInDays",
              ConditionType.NUMERIC,
              "EnableKeyRotation",
              parameter(KmsParameters.ROTATION_PERIOD))
          .key(
              "kms:MacAlgorithm",
              ConditionType.STRING,
              "GenerateMac VerifyMac",
              parameter(KmsParameters.MAC_ALGORITHM))
          .key(
              "kms:MessageType",
              ConditionType.STRING,
              "Sign Verify",
              parameter(KmsParameters.MESSAGE_TYPE))
          .key(
              "kms:SigningAlgorithm",
              ConditionType.STRING,
              "Sign Verify",
              parameter(KmsParameters.SIGNING_ALGORITHM))
          .key(
              "aws:RequestTag/",
              ConditionType.TEXT,
              "CreateKey TagResource",
              member(KmsRequestContext::requestTags))
          .key(
              "aws:TagKeys",
              ConditionType.TEXT,
              "CreateKey TagResource UntagResource",
              (of, member) -> List.copyOf(of.tagKeys()))
          .key(
              "aws:ResourceTag/",
              ConditionType.TEXT,
              WITH_KEY_OR_NEW,
              member(KmsRequestContext::resourceTags))
          .key(
              "kms:GranteePrincipal",
              ConditionType.STRING,
              OF_GRANTS,
              parameter(KmsParameters.GRANTEE))
          .key(
              "kms:GranteeServicePrincipal",
              ConditionType.STRING,
              OF_GRANTS,
              parameter(KmsParameters.GRANTEE_SERVICE))
          .key(
              "kms:GrantConstraintSourceArn",
              ConditionType.STRING,
              OF_GRANTS,
              parameter(KmsParameters.GRANT_SOURCE_ARN))
          .key(
              "kms:GrantConstraintType",
              ConditionType.STRING,
              OF_GRANTS,
              parameters(KmsParameters.GRANT_CONSTRAINT_TYPES))
          .key(
              "kms:GrantOperations",
              ConditionType.STRING,
              OF_GRANTS,
              parameters(KmsParameters.GRANT_OPERATIONS))
          .key(
              "kms:RetiringPrincipal",
              ConditionType.STRING,
              OF_GRANTS,
              parameter(KmsParameters.RETIRING))
          .key(
              "kms:RetiringServicePrincipal",
              ConditionType.STRING,
              OF_GRANTS,
              parameter(KmsParameters.RETIRING_SERVICE))
          .key(
              "kms:GrantIsForAWSResource",
              ConditionType.BOOL,
              "CreateGrant ListGrants RevokeGrant",
              always(of -> Boolean.toString(of.viaService())))
          .key(
              "kms:DataKeyPairSpec",
              ConditionType.STRING,
              KEY_PAIRS,
              parameter(KmsParameters.DATA_KEY_PAIR_SPEC))
          .key(
              "kms:ExpirationModel",
              ConditionType.STRING,
              "ImportKeyMaterial",
              parameter(KmsParameters.EXPIRATION_MODEL))
          .key(
              "kms:ValidTo",
              ConditionType.DATE,
              "ImportKeyMaterial",
              parameter(KmsParameters.VALID_TO))
          .key(
              "kms:WrappingAlgorithm",
              ConditionType.STRING,
              "GetParametersForImport",
              parameter(KmsParameters.WRAPPING_ALGORITHM))
          .key(
              "kms:WrappingKeySpec",
              ConditionType.STRING,
              "GetParametersForImport",
              parameter(KmsParameters.WRAPPING_KEY_SPEC))
          .key(
              "kms:KeyAgreementAlgorithm",
              ConditionType.STRING,
              "DeriveSharedSecret",
              parameter(KmsParameters.KEY_AGREEMENT_ALGORITHM))
          .key(
              "kms:PrimaryRegion",
              ConditionType.STRING,
              "UpdatePrimaryRegion",
              parameter(KmsParameters.PRIMARY_REGION))
          .key(
              "kms:ReplicaRegion",
              ConditionType.STRING,
              "ReplicateKey",
              parameter(KmsParameters.REPLICA_REGION))
          .absentKeys(
              ConditionType.STRING,
              "kms:RecipientAttestation:",
              "Decrypt DeriveSharedSecret GenerateDataKey GenerateDataKeyPair GenerateRandom")
          .unsupportedKeys("kms:TrailingDaysWithoutKeyUsage")
          .build();

  private KmsTable() {}

  /** The table, for the validation of identity policies. */
  public static ServiceTable<?> table() {
    return TABLE;
  }

  private static Finder<KmsRequestContext> parameter(String name) {
    return maybe(of -> of.parameter(name));
  }

  /** The finder of a parameter with several values, separated by spaces. */
  private static Finder<KmsRequestContext> parameters(String name) {
    return (of, member) -> of.parameter(name).map(all -> List.of(all.split(" "))).orElse(List.of());
  }
}
