"""Every route and background task, with its effects and the actions whose Deny prevents them.

OPERATION/CASE is a request with further effects; scenes.py builds it. An action without a prefix is one of the route's
service, and SAME is the action that is named like the operation.
"""

from typing import NamedTuple

DATA, METADATA, WRITES, DELETES, LOCKS, KEY = "reads data", "reads metadata", "writes", "deletes", "changes a lock", "uses a key"
SAME = "="


class Excepted(NamedTuple):
    """No Deny prevents the effect. The row of the manual's table of exceptions that begins like this has the reason."""

    row: str


class Proven(NamedTuple):
    """A Deny prevents the effect of a background task, and the test with this name shows it."""

    action: str
    test: str


SESSION = "s3express:CreateSession"
LOCKING = "PutObjectRetention PutObjectLegalHold"
TAGGING = "PutObjectTagging PutObjectVersionTagging"
REKEYING = "kms:GenerateDataKey kms:Encrypt kms:Decrypt kms:ReEncryptTo"
IMPORTING = "PutObject ImportObject"
REPLICATING = "ReplicateObject ReplicateTags"

OBJECTS = {
    "GetObject Website": {DATA: "GetObject"},
    "GetObject/version": {DATA: "GetObjectVersion"},
    "GetObject/locked": {DATA: "GetObject", METADATA: "GetObjectRetention GetObjectLegalHold"},
    "GetObject/kms": {DATA: "GetObject", KEY: "kms:Decrypt"},
    "HeadObject": {METADATA: "GetObject"},
    "HeadObject/version": {METADATA: "GetObjectVersion"},
    "HeadObject/locked": {METADATA: "GetObject GetObjectRetention GetObjectLegalHold"},
    "HeadObject/kms": {METADATA: "GetObject", KEY: "kms:Decrypt"},
    "GetObjectAttributes": {METADATA: "GetObject GetObjectAttributes"},
    "GetObjectAttributes/version": {METADATA: "GetObjectVersion GetObjectVersionAttributes"},
    "GetObjectAttributes/kms": {METADATA: "GetObject GetObjectAttributes", KEY: "kms:Decrypt"},
    "GetObjectAcl GetObjectTagging GetObjectRetention GetObjectLegalHold ListenBucketNotification": {METADATA: SAME},
    "GetObjectAcl/version": {METADATA: "GetObjectVersionAcl"},
    "GetObjectTagging/version": {METADATA: "GetObjectVersionTagging"},
    "HeadBucket ListObjects ListObjectsV2": {METADATA: "ListBucket"},
    "ListObjectVersions": {METADATA: "ListBucketVersions"},
    "ListMultipartUploads": {METADATA: "ListBucketMultipartUploads"},
    "ListParts": {METADATA: "ListMultipartUploadParts"},
    "ListParts/kms": {METADATA: "ListMultipartUploadParts", KEY: "kms:Decrypt"},

    "PutObject PostObject CreateMultipartUpload UploadPart CompleteMultipartUpload": {WRITES: "PutObject"},
    "PutObject/overwriting": {WRITES: "PutObject", DELETES: Excepted("Overwriting")},
    "PutObject/default-retention": {WRITES: "PutObject", LOCKS: Excepted("Default retention")},
    "PutObject/everything PostObject/everything CreateMultipartUpload/everything":
        {WRITES: "PutObject PutObjectTagging PutObjectAcl", LOCKS: LOCKING, KEY: "kms:GenerateDataKey"},
    "UploadPart/kms": {WRITES: "PutObject", KEY: "kms:Decrypt"},
    "UploadPartCopy": {DATA: "GetObject", WRITES: "PutObject"},
    "CopyObject": {DATA: "GetObject", METADATA: "GetObjectTagging", WRITES: "PutObject PutObjectTagging"},
    "CopyObject/version": {DATA: "GetObjectVersion", METADATA: "GetObjectVersionTagging", WRITES: "PutObject PutObjectTagging"},
    "CopyObject/kms UploadPartCopy/kms": {DATA: "GetObject", WRITES: "PutObject", KEY: "kms:Decrypt"},
    "CopyObject/everything":
        {DATA: "GetObject", WRITES: "PutObject PutObjectTagging PutObjectAcl", LOCKS: LOCKING, KEY: "kms:GenerateDataKey"},
    "UpdateObjectEncryption": {WRITES: "UpdateObjectEncryption PutObject", KEY: REKEYING},
    "UpdateObjectEncryption/kms": {WRITES: "UpdateObjectEncryption PutObject", KEY: REKEYING + " kms:ReEncryptFrom"},
    "PutObjectAcl PutObjectTagging DeleteObjectTagging": {WRITES: SAME},
    "PutObjectAcl/version": {WRITES: "PutObjectVersionAcl"},
    "PutObjectTagging/version": {WRITES: "PutObjectVersionTagging"},
    "DeleteObjectTagging/version": {WRITES: "DeleteObjectVersionTagging"},
    "PutObjectRetention PutObjectLegalHold": {LOCKS: SAME},
    "PutObjectRetention/bypass": {LOCKS: "PutObjectRetention BypassGovernanceRetention"},
    "DeleteObject DeleteObjects": {DELETES: "DeleteObject"},
    "DeleteObject/bypass DeleteObjects/bypass": {DELETES: "DeleteObjectVersion", LOCKS: "BypassGovernanceRetention"},
    "AbortMultipartUpload": {DELETES: SAME},

    "ListImportedVersions":
        {METADATA: "ListBucketVersions ImportObject GetObjectTagging GetObjectVersionTagging GetObjectRetention GetObjectLegalHold"},
    "ImportObject ImportMultipartUpload UploadPart/import": {WRITES: IMPORTING},
    "ImportObject/everything ImportMultipartUpload/everything":
        {WRITES: IMPORTING + " ReplicateObject PutObjectTagging PutObjectAcl", LOCKS: LOCKING, KEY: "kms:GenerateDataKey"},
    "ImportObject/replacing CompleteMultipartUpload/replacing": {WRITES: IMPORTING, DELETES: "DeleteObjectVersion"},
    "UploadPartCopy/import": {DATA: "GetObject", WRITES: IMPORTING},
    "ImportDeleteMarker": {DELETES: "DeleteObject ImportObject ReplicateDelete"},
    "ImportDeleteMarker/replacing": {DELETES: "DeleteObject ImportObject DeleteObjectVersion"},
    "UpdateReplica": {WRITES: f"{REPLICATING} {TAGGING}", LOCKS: LOCKING},
    "UpdateReplica/removing": {WRITES: f"{REPLICATING} {TAGGING} DeleteObjectTagging DeleteObjectVersionTagging",
                               LOCKS: "PutObjectRetention BypassGovernanceRetention"},

    "CreateSession": {DATA: SESSION, WRITES: SESSION, KEY: "kms:GenerateDataKey kms:Decrypt"},
    "GetObject/directory": {DATA: SESSION},
    "HeadObject/directory ListObjectsV2/directory ListParts/directory": {METADATA: SESSION},
    "PutObject/directory CopyObject/directory UploadPart/directory": {WRITES: SESSION},
    "DeleteObject/directory DeleteObjects/directory": {DELETES: SESSION},
    "RenameObject": {WRITES: SESSION, DELETES: SESSION},
}

BUCKETS = {
    "ListBuckets": {METADATA: "ListAllMyBuckets"},
    "ListDirectoryBuckets": {METADATA: "s3express:ListAllMyDirectoryBuckets"},
    "CreateBucket": {WRITES: "CreateBucket TagResource"},
    "CreateBucket/locked":
        {WRITES: "CreateBucket PutBucketVersioning PutBucketOwnershipControls", LOCKS: "PutBucketObjectLockConfiguration"},
    "DeleteBucket DeleteBucketPolicy DeleteBucketWebsite": {DELETES: SAME},
    """GetBucketAbac GetBucketAcl GetBucketLocation GetBucketLogging GetBucketOwnershipControls GetBucketPolicy GetBucketPolicyStatus
       GetBucketQuota GetBucketRequestPayment GetBucketTagging GetBucketVersioning GetBucketWebsite""": {METADATA: SAME},
    "PutBucketAbac PutBucketAcl PutBucketLogging PutBucketPolicy PutBucketRequestPayment PutBucketVersioning PutBucketWebsite":
        {WRITES: SAME},
    "GetBucketCors": {METADATA: "GetBucketCORS"},
    "PutBucketCors DeleteBucketCors": {WRITES: "PutBucketCORS"},
    "GetBucketEncryption": {METADATA: "GetEncryptionConfiguration"},
    "GetBucketEncryption/directory": {METADATA: "s3express:GetEncryptionConfiguration"},
    "PutBucketEncryption DeleteBucketEncryption": {WRITES: "PutEncryptionConfiguration"},
    "GetBucketInventoryConfiguration ListBucketInventoryConfigurations": {METADATA: "GetInventoryConfiguration"},
    "PutBucketInventoryConfiguration DeleteBucketInventoryConfiguration": {WRITES: "PutInventoryConfiguration"},
    "GetBucketLifecycleConfiguration": {METADATA: "GetLifecycleConfiguration"},
    "PutBucketLifecycleConfiguration DeleteBucketLifecycle": {WRITES: "PutLifecycleConfiguration"},
    "DeleteBucketLifecycle/directory": {WRITES: "s3express:PutLifecycleConfiguration"},
    "GetBucketNotificationConfiguration": {METADATA: "GetBucketNotification"},
    "PutBucketNotificationConfiguration": {WRITES: "PutBucketNotification"},
    "PutBucketOwnershipControls DeleteBucketOwnershipControls": {WRITES: "PutBucketOwnershipControls"},
    "ListSessions": {METADATA: "s3express:ListSessions"},
    "EndSessions": {WRITES: "s3express:EndSessions"},
    "EndPrincipalSessions": {WRITES: "s3express:EndPrincipalSessions"},
    "PutBucketQuota DeleteBucketQuota": {WRITES: "PutBucketQuota"},
    "GetBucketReplication GetBucketReplicationStatus": {METADATA: "GetReplicationConfiguration"},
    "PutBucketReplication DeleteBucketReplication ResyncBucketReplication": {WRITES: "PutReplicationConfiguration"},
    "PutBucketReplication/role": {WRITES: "PutReplicationConfiguration iam:PassRole"},
    "PutBucketTagging DeleteBucketTagging": {WRITES: "PutBucketTagging"},
    "GetObjectLockConfiguration": {METADATA: "GetBucketObjectLockConfiguration"},
    "PutObjectLockConfiguration": {LOCKS: "PutBucketObjectLockConfiguration"},
    "GetPublicAccessBlock": {METADATA: "GetBucketPublicAccessBlock"},
    "PutPublicAccessBlock DeletePublicAccessBlock": {WRITES: "PutBucketPublicAccessBlock"},
    "GetBucketAccelerateConfiguration": {METADATA: "GetAccelerateConfiguration"},
    "PutBucketAccelerateConfiguration": {WRITES: "PutAccelerateConfiguration"},
    **{f"GetBucket{kind}Configuration ListBucket{kind}Configurations": {METADATA: f"Get{kind}Configuration"}
       for kind in ("Analytics", "IntelligentTiering", "Metrics")},
    "Preflight": {METADATA: Excepted("CORS")},
}

CONTROL = {
    "CreateAccessPoint": {WRITES: "CreateAccessPoint TagResource"},
    "GetAccessPoint GetAccessPointPolicy GetAccessPointPolicyStatus ListAccessPoints ListTagsForResource ListTagsForResource/bucket":
        {METADATA: SAME},
    "PutAccessPointPolicy TagResource UntagResource TagResource/bucket UntagResource/bucket": {WRITES: SAME},
    "DeleteAccessPoint DeleteAccessPointPolicy": {DELETES: SAME},
    "CreateJob": {WRITES: "CreateJob PutJobTagging iam:PassRole"},
    "DescribeJob GetJobTagging ListJobs": {METADATA: SAME},
    "PutJobTagging DeleteJobTagging UpdateJobPriority UpdateJobStatus": {WRITES: SAME},
    "GetAccessPointScope ListAccessPointsForDirectoryBuckets": {METADATA: "s3express:" + SAME},
    "PutAccessPointScope DeleteAccessPointScope": {WRITES: "s3express:" + SAME},
}

SQS = {
    "CreateQueue": {WRITES: "CreateQueue TagQueue"},
    "ReceiveMessage": {DATA: SAME},
    "GetQueueAttributes GetQueueUrl ListQueues ListQueueTags": {METADATA: SAME},
    "SetQueueAttributes TagQueue UntagQueue": {WRITES: SAME},
    "ChangeMessageVisibility ChangeMessageVisibilityBatch": {WRITES: "ChangeMessageVisibility"},
    "DeleteMessage DeleteMessageBatch": {DELETES: "DeleteMessage"},
    "DeleteQueue PurgeQueue": {DELETES: SAME},
}

KMS = {
    "CreateKey": {WRITES: "CreateKey TagResource"},
    """Decrypt DeriveSharedSecret Encrypt GenerateDataKey GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext
       GenerateDataKeyWithoutPlaintext GenerateMac Sign Verify VerifyMac""": {KEY: SAME},
    "ReEncrypt": {KEY: "ReEncryptFrom ReEncryptTo"},
    """DescribeCustomKeyStores DescribeKey GenerateRandom GetKeyLastUsage GetKeyPolicy GetKeyRotationStatus GetParametersForImport
       GetPublicKey ListAliases ListGrants ListKeyPolicies ListKeyRotations ListKeys ListResourceTags ListRetirableGrants""":
        {METADATA: SAME},
    """CancelKeyDeletion CreateAlias CreateGrant DisableKey DisableKeyRotation EnableKey EnableKeyRotation ImportKeyMaterial
       PutKeyPolicy ReplicateKey RotateKeyOnDemand TagResource UntagResource UpdateAlias UpdateKeyDescription UpdatePrimaryRegion""":
        {WRITES: SAME},
    "DeleteAlias DeleteImportedKeyMaterial RetireGrant RevokeGrant ScheduleKeyDeletion": {DELETES: SAME},
}

IAM = {
    **{"Create" + kind: {WRITES: f"Create{kind} Tag{kind}"} for kind in ("User", "Role", "Policy", "OpenIDConnectProvider")},
    """GetAccessKeyLastUsed GetAccountAuthorizationDetails GetAccountPasswordPolicy GetAccountSummary GetContextKeysForCustomPolicy
       GetContextKeysForPrincipalPolicy GetGroup GetGroupPolicy GetLoginProfile GetOpenIDConnectProvider GetPolicy GetPolicyVersion
       GetRole GetRolePolicy GetUser GetUserPolicy ListAccessKeys ListAccountAliases ListAttachedGroupPolicies ListAttachedRolePolicies
       ListAttachedUserPolicies ListEntitiesForPolicy ListGroupPolicies ListGroups ListGroupsForUser ListInstanceProfiles
       ListInstanceProfilesForRole ListMFADevices ListOpenIDConnectProviderTags ListOpenIDConnectProviders ListPolicies ListPolicyTags
       ListPolicyVersions ListRolePolicies ListRoleTags ListRoles ListSAMLProviders ListSSHPublicKeys ListServerCertificates
       ListServiceSpecificCredentials ListSigningCertificates ListUserPolicies ListUserTags ListUsers ListVirtualMFADevices
       SimulateCustomPolicy SimulatePrincipalPolicy""": {METADATA: SAME},
    """AddClientIDToOpenIDConnectProvider AddUserToGroup AttachGroupPolicy AttachRolePolicy AttachUserPolicy CreateAccessKey
       CreateAccountAlias CreateGroup CreatePolicyVersion DetachGroupPolicy DetachRolePolicy DetachUserPolicy ImportAccessKey
       PutGroupPolicy PutRolePermissionsBoundary PutRolePolicy PutUserPermissionsBoundary PutUserPolicy
       RemoveClientIDFromOpenIDConnectProvider RemoveUserFromGroup SetDefaultPolicyVersion TagOpenIDConnectProvider TagPolicy TagRole
       TagUser UntagOpenIDConnectProvider UntagPolicy UntagRole UntagUser UpdateAccessKey UpdateAssumeRolePolicy UpdateGroup
       UpdateOpenIDConnectProviderThumbprint UpdateRole UpdateRoleDescription UpdateUser""": {WRITES: SAME},
    """DeleteAccessKey DeleteAccountAlias DeleteGroup DeleteGroupPolicy DeleteLoginProfile DeleteOpenIDConnectProvider DeletePolicy
       DeletePolicyVersion DeleteRole DeleteRolePermissionsBoundary DeleteRolePolicy DeleteUser DeleteUserPermissionsBoundary
       DeleteUserPolicy""": {DELETES: SAME},
    "GetAccount ListAccounts GetTarget ListTargets TestTarget ListKeyDependents": {METADATA: "organizations:" + SAME},
    "CreateAccount ReplaceAccountRootKey ResumeAccount SuspendAccount UpdateAccountLimit UpdateAccountQuota CreateTarget UpdateTarget":
        {WRITES: "organizations:" + SAME},
    "DeleteAccount DeleteTarget PurgeTarget": {DELETES: "organizations:" + SAME},
}

STS = {
    "AssumeRole GetFederationToken": {WRITES: SAME + " TagSession"},
    "AssumeRoleWithWebIdentity": {WRITES: SAME},
    "GetAccessKeyInfo": {METADATA: SAME},
    "GetCallerIdentity GetSessionToken": {METADATA: Excepted("GetCallerIdentity")},
}

PAGES = {
    "/-/live /-/ready /-/restartable /-/metrics /-/status": {METADATA: Excepted("`/-/live`")},
    "/-/admin": dict.fromkeys((METADATA, WRITES, DELETES), Proven("coffer:*", "everyOperationIsDocumentedAndObeysItsDenial")),
    "/-/console /-/sign-on": {METADATA: Excepted("`/-/console`")},
}

ROUTES = {"s3": OBJECTS | BUCKETS, "s3control": CONTROL, "sqs": SQS, "kms": KMS, "iam": IAM, "sts": STS,
          "cloudtrail": {"LookupEvents": {METADATA: SAME}}, "pages": PAGES}

REPORTS, UPKEEP = Excepted("Events"), Excepted("Backup")
DELIVERY = Proven("s3:PutObject", "nothingIsWrittenAgainstThePolicyOfTheTarget")

# Repeated tasks by PACKAGE/CLASS:NAME, and other classes that start threads or timers by PACKAGE/CLASS. Patterns stand only for
# packages that work below objects and accounts.
TASKS = {
    "admin/AdminApi node/admin/AdminSocket": {METADATA: UPKEEP, WRITES: UPKEEP},
    "node/replication/Lane node/replication/Replicator:replication":
        {DATA: Proven("s3:GetObjectVersionForReplication", "test_key_policy_and_bucket_policy_keep_versions_here"),
         METADATA: Excepted("Replication"), KEY: Proven("kms:Decrypt", "test_key_policy_and_bucket_policy_keep_versions_here"),
         WRITES: Proven("s3:ReplicateTags", "test_each_missing_permission_fails_the_version_by_name")},
    "http/observe/delivery/LogDelivery:log-delivery node/start/Deliveries:inventory": {METADATA: REPORTS, WRITES: DELIVERY},
    "node/start/NodeJobs:review-of-jobs http/batch/JobRunner http/batch/Execution http/batch/Transfers":
        {DATA: Proven("s3:GetObject", "test_denials_hold_for_each_task"), KEY: Proven("kms:Decrypt", "test_denials_hold_for_each_task"),
         METADATA: Proven("s3:PutInventoryConfiguration", "test_generated_manifest_is_filtered_and_saved"),
         WRITES: Proven("s3:PutObject", "test_job_fails_before_any_task_if_it_cannot_finish"),
         LOCKS: Proven("s3:PutObjectLegalHold", "test_locks")},
    "http/s3/operation/object/ReencryptObject":
        {WRITES: Proven("s3:UpdateObjectEncryption", "test_reencryption_obeys_each_denial"),
         KEY: Proven("kms:Decrypt", "test_reencryption_obeys_each_denial")},
    "node/start/NodeDeclarations:declarations":
        {METADATA: UPKEEP, WRITES: Proven("s3:PutBucketVersioning", "whatTheApiRefusesStopsTheStartWithItsLine")},
    "node/start/NodeJobs:expiry-of-jobs": {DELETES: Excepted("Lifecycle")},
    "node/index/outbox/ReplicatedOutboxes":
        {METADATA: REPORTS, WRITES: Proven("sqs:SendMessage", "test_policy_admits_a_foreign_bucket_and_shuts_it_out_again")},
    """outbound/OutboundClient http/event/webhook/Courier:* http/event/webhook/Webhooks
       node/start/NodeTargets:review-of-webhooks""": {METADATA: REPORTS},
    "node/object/lifecycle/Housekeeping:lifecycle node/start/NodeEvents:bounds-of-outboxes": {DELETES: Excepted("Lifecycle")},
    "node/start/KeyUpkeep:key-rotation-and-deletion": {WRITES: Excepted("Lifecycle"), DELETES: Excepted("Lifecycle")},
    "node/backup/HeldGarbage:* node/backup/format/* node/backup/service/*": {DATA: UPKEEP, METADATA: UPKEEP, WRITES: UPKEEP},
    """node/storage/* node/index/* node/cluster/* node/folder/* node/start/ObjectUpkeep:sweep node/object/lifecycle/Recoding:*
       node/object/lifecycle/Housekeeping:garbage node/object/lifecycle/Housekeeping:garbage-while-room-is-scarce
       node/upgrade/SealingWorker:sealing-of-old-checksums
       node/start/AbandonedParts node/start/MemberUpkeep:* node/start/MemberRepair:*
       node/start/StandaloneHealing:starting-the-repair""":
        {DATA: UPKEEP, WRITES: UPKEEP, DELETES: UPKEEP},
    """audit/AuditShelf node/start/NodeAuditLogs:copies-of-audit-logs node/start/KeyUpkeep:count-of-anonymous-calls
       logfile/LogQueue
       node/start/ObjectUpkeep:review-of-configurations node/start/KeyUpkeep:review-of-key-policies
       node/start/KeyUpkeep:last-use-of-access-keys node/start/KeyUpkeep:last-use-of-KMS-keys
       node/start/ObjectUpkeep:dependents-of-keys-to-be-deleted
       node/start/NodeEvents:failures-of-targets node/start/NodeEvents:backlogs-of-events
       node/start/NodeQuotas:use-of-accounts-in-other-zones node/start/NodeReplication:lag-of-replication""": {METADATA: UPKEEP},
    # These work for a request, whose route has the effects.
    """kms/actor/KmsActor kms/key/CalculationThreads http/s3/operation/DigestThreads http/sqs/SqsEndpoint http/control/JobCalls
       node/replication/SiteTrial node/object/filesystem/FileThreads
       http/wire/DocumentThreads node/object/Rewrapping node/start/BackgroundTasks:review-of-listeners node/start/NodeHolds:*
       node/start/event/ListenerFeed:events-for-listeners""": {},
    # These touch nothing of an account.
    """worker/Worker node/peer/* node/runtime/* node/bucket/StandaloneBuckets node/start/Announcer:* node/start/event/EventTasks
       node/start/NodeSupervisor node/start/SlowStopLog node/start/StartupFutures
       node/start/BackgroundTasks:reloading-the-TLS-certificate node/start/KeyUpkeep:renewal-of-the-certificate-for-clients
       node/start/KeyUpkeep:contact-with-the-region node/start/event/NodePause:location-of-the-data-folder
       node/start/FolderWatch:watch-of-the-data-folder node/start/NodeEvents:memory-of-queues
       node/start/LockedFolder:watch-of-virtual-threads node/runtime/dispatch/CarrierWatch
       node/folder/Ballast:ballast node/start/StartCompletion:wait-for-room node/start/SealWatch:check-of-the-root-key's-seal
       kms/rootkey/OutsideSeal node/config/seal/SealProgram node/lab/LabControl""": {},
}

# Each task that acts for an account is in one of these two tables. This one has the tasks by the class that counts their crashes.
COUNTED = {
    "http/batch/JobRunner": "node/start/NodeJobs:review-of-jobs http/batch/JobRunner http/batch/Execution http/batch/Transfers",
    "http/event/webhook/Courier": """outbound/OutboundClient http/event/webhook/Courier:* http/event/webhook/Webhooks
       node/start/NodeTargets:review-of-webhooks""",
    "http/observe/inventory/InventoryRun": "node/start/Deliveries:inventory",
    "node/object/lifecycle/LifecycleRun": "node/object/lifecycle/Housekeeping:lifecycle",
    "node/replication/Replicator": "node/replication/Lane node/replication/Replicator:replication",
    "node/start/KeyUpkeep": "node/start/KeyUpkeep:review-of-key-policies",
    "node/start/LegacyConfigurations": "node/start/ObjectUpkeep:review-of-configurations",
    "node/upgrade/SealingWorker": "node/upgrade/SealingWorker:sealing-of-old-checksums",
}
UNCOUNTED = {
    "A start does not resume it.": "http/observe/delivery/LogDelivery:log-delivery http/s3/operation/object/ReencryptObject",
    "The operator writes its input.": "node/start/NodeDeclarations:declarations",
    "It handles only small rows, and for all accounts at once.": """node/start/NodeJobs:expiry-of-jobs
       node/index/outbox/ReplicatedOutboxes node/start/NodeEvents:bounds-of-outboxes
       node/start/KeyUpkeep:key-rotation-and-deletion""",
}


class Route(NamedTuple):
    service: str
    name: str
    effects: dict

    @property
    def operation(self):
        return self.name if self.service == "pages" else self.name.partition("/")[0]

    @property
    def actions(self):
        prefix = "s3" if self.service == "s3control" else self.service
        words = " ".join(guard for guard in self.effects.values() if isinstance(guard, str)).replace(SAME, self.operation).split()
        return sorted({word if ":" in word else f"{prefix}:{word}" for word in words})


def routes():
    return [Route(service, name, effects) for service, rows in ROUTES.items() for names, effects in rows.items() for name in names.split()]
