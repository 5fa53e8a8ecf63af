"""Every route and command, by whether it gathers its answer from several nodes, zones or pages.

A name is SERVICE:OPERATION, admin:ACTION or coffer:COMMAND.VERB. In a probe, {zone} is the silent zone, {node} the first digits of its
only node's id, {lost} a directory bucket there, {key} a KMS key, and {account} a suspended account.
"""

from typing import NamedTuple


class Call(NamedTuple):
    """A signed request. Its status, a blank and its body match the pattern."""

    service: str
    method: str
    target: str
    says: str
    body: str = ""


class Command(NamedTuple):
    """A command on a node's socket. It exits with 1, and its output matches the pattern."""

    words: str
    says: str


class Describes(NamedTuple):
    """A command whose answer is whole, since the silent node is what it describes. It exits with 0."""

    words: str
    says: str


class Paged(NamedTuple):
    """A command against a server that sends this first page, and fails the second. It exits with 1."""

    words: str
    page: str


class Elsewhere(NamedTuple):
    """It would change the cluster, or needs another one. The test with this name makes a part silent."""

    test: str


def iam(action, says):
    return Call("iam", "POST", "/", says, f"Version=2010-05-08&Action={action}")


def iam_page(operation, content):
    more = "<IsTruncated>true</IsTruncated><Marker>second</Marker>"
    return f"<{operation}Response><{operation}Result>{content}{more}</{operation}Result></{operation}Response>"


NOBODY = "arn%3Aaws%3Aiam%3A%3A000000000000%3Aroot"

# A command stands for the routes that are named with it, since it calls them.
GATHERING = {
    "s3:ListDirectoryBuckets": [Call("s3express", "GET", "/", "^503 .*{zone}")],
    "s3:ListSessions": [Call("s3express", "GET", "/{lost}?sessions=", "^503 ")],
    "s3:EndPrincipalSessions s3:EndSessions":
        [Call("s3express", "DELETE", f"/?principal={NOBODY}&sessions=", "<UnconfirmedNode>[^<]*{node}")],
    "cloudtrail:LookupEvents": [Call("cloudtrail", "POST", "/", "^503 .*{node}", "{}")],
    "iam:ListKeyDependents": [iam("ListKeyDependents&KeyId={key}", "^503 ")],
    "iam:DeleteAccount coffer:account.delete admin:DeleteAccount": [Command("account delete {account}", "ServiceUnavailable")],
    "iam:GetAccount": [iam("GetAccount&AccountId={account}", "^200 (?!.*<Use>)")],
    "iam:ListAccounts": [iam("ListAccounts", "^200 (?!.*<Use>)")],
    "pages:/-/status": [Call("coffer", "GET", "/-/status", "ZONE_DOWN")],
    "pages:/-/metrics": [Call("coffer", "GET", "/-/metrics", "\\ncoffer_healthy 0")],
    "pages:/-/restartable": [Call("coffer", "GET", "/-/restartable", "^503 ")],
    "admin:GetLatency": [Call("coffer", "GET", "/-/admin/v1/latency", '{node}[^}]*"error" ?: ?"')],

    "coffer:status admin:GetStatus": [Command("status --check", "ZONE_DOWN")],
    "coffer:doctor": [Command("doctor", "{zone}")],
    "coffer:check admin:CheckStore": [Command("check", "{zone}")],
    "coffer:trace admin:TraceRequests": [Command("trace --count 1", "lacks requests of node {node}")],
    "coffer:pace admin:GetPace admin:SetPace": [Command(f"pace --all{more}", "unknown on .*{node}") for more in ("", " --reset")],
    "coffer:ok-to-stop.node coffer:ok-to-stop.zone coffer:ok-to-stop.drive admin:GetOkToStop":
        [Command("ok-to-stop zone zone3-az1", "no quorum")],
    "coffer:authority.status admin:GetAuthority": [Command("authority status", "{node}.*not confirmed")],
    "coffer:session.list admin:ListDirectoryBuckets admin:ListSessions": [
        Command("session list", "{zone}"),
        Command("session list {lost}", "ServiceUnavailable"),
        Paged("session list", "<ListAllMyDirectoryBucketsResult><Buckets/><ContinuationToken>second</ContinuationToken>"
                              "</ListAllMyDirectoryBucketsResult>")],
    "coffer:session.end admin:EndSessions": [Command("session end --principal arn:aws:iam::000000000000:root", "{node}")],
    "coffer:key-dependents admin:FindKeyDependents": [
        Command("key-dependents {key}", "the search is incomplete"),
        Paged("key-dependents {key}", iam_page("ListKeyDependents", "<Dependents/><Examined>1</Examined><KeyArn>arn</KeyArn>"))],
    "coffer:retire-key admin:RetireKey": [Command("retire-key {key} --dry-run", "{zone}|{node}")],
    "coffer:rekey admin:RekeyStore admin:SynchronizeKeys admin:RunRekeyStep": [Command("rekey --dry-run", "{zone}|{node}")],
    "coffer:account.list admin:ListAccounts": [
        Command("account list", "use is unknown"), Paged("account list", iam_page("ListAccounts", "<Accounts/>"))],
    "coffer:account.show admin:GetAccount": [Command("account show {account}", "use is unknown")],

    "coffer:layout.show admin:GetLayout": [Describes("layout show", "{node}")],
    "coffer:cluster.status": [Describes("cluster status --data {cluster}", "{zone}")],

    "coffer:backup": [Elsewhere("silentGroupFailsTheBackupAlthoughOtherNodesOfItsScopeAnswer")],
    "coffer:authority.rotate admin:RotateAuthority": [Elsewhere("memberThatIsDownStopsTheRotationUnlessItIsLeftOut")],
    "coffer:decommission admin:GetDecommission admin:FinishDecommission":
        [Elsewhere("nodeThatIsDownLeavesUnreadableBlobsBehindOnlyWithConsent")],
    "coffer:index.status admin:GetIndexNodes": [Elsewhere("theirQuorumLimitsWhatMayStop")],
    "coffer:recover": [Elsewhere("recoveryOfRegionFencesAllSilentNodesAndWarnsOfTheirZones")],
    "coffer:root-credentials.rotate admin:RotateRootCredentials": [
        Elsewhere("rootCredentialsAreRotatedEverywhereOnlyIfEachNodeConfirmsIt"), Elsewhere("rotationThatANodeHasMissedIsNoSuccess")],
    "coffer:cluster.up": [Elsewhere("startIsASuccessOnlyIfTheClusterIsKnownToBeHealthy")],
    "coffer:import": [Elsewhere("listingThatMayBeIncompleteIsRefused")],
}

# These do nothing without a verb.
ONLY_VERBS = {"account", "audit", "authority", "clock", "cluster", "completion", "drive", "index", "job", "lab", "layout", "maintenance",
              "ok-to-stop", "quarantine", "quota", "replication", "root-credentials", "root-key", "session", "target"}

# One node, one group of the index or one folder has the whole answer. Without it there is none.
SINGLE = {
    "admin": """
        AcknowledgeDrops AddDrive ApplyLayout CancelDecommission CancelIndexNodes CancelJob ConfirmClock CreateAccount CreateTarget
        DeleteBucketQuota DeleteTarget DescribeKeyRetirement DescribeTarget DescribeTargets DrainDrive EndMaintenance GetBucketQuota
        GetBucketReplicationStatus GetEndpoint GetPermissions ListDrives ListJobs ListMaintenance ListNodes ListQuarantine ListWorkers
        PlanLayout PurgeTarget PutBucketQuota RecordRootKeyExport RemoveDrive ReplaceAccountRootKey ReplaceDrive ResumeAccount
        ResumeStore ResumeSweep ResyncBucketReplication SetIndexNodes StartDecommission StartMaintenance SuspendAccount TestTarget
        UpdateAccountLimit UpdateAccountQuota UpdateTarget""",
    "coffer": """
        account.create account.limit account.new-key account.quota account.resume account.suspend audit.verify backup.list backup.prune
        backup.verify clock.confirm cluster.down completion.bash completion.zsh decommission.cancel drive.add drive.drain drive.list
        drive.remove drive.replace history index.cancel index.set init job.cancel job.list lab.clock lab.down lab.faults lab.heal
        lab.inject lab.reset lab.run lab.status lab.up layout.apply layout.plan login maintenance.end maintenance.show
        maintenance.start quarantine.list quarantine.resume quota.remove quota.set quota.show replication.resync replication.status
        restore resume root-key.export root-key.move root-key.passphrase root-key.rotate root-key.status serve target.acknowledge target.add
        target.list target.purge target.remove target.show target.test target.update token version""",
    "iam": """
        AddClientIDToOpenIDConnectProvider AddUserToGroup AttachGroupPolicy AttachRolePolicy AttachUserPolicy CreateAccessKey
        CreateAccount CreateAccountAlias CreateGroup CreateOpenIDConnectProvider CreatePolicy CreatePolicyVersion CreateRole
        CreateTarget CreateUser DeleteAccessKey DeleteAccountAlias DeleteGroup DeleteGroupPolicy DeleteLoginProfile
        DeleteOpenIDConnectProvider DeletePolicy DeletePolicyVersion DeleteRole DeleteRolePermissionsBoundary DeleteRolePolicy
        DeleteTarget DeleteUser DeleteUserPermissionsBoundary DeleteUserPolicy DetachGroupPolicy DetachRolePolicy DetachUserPolicy
        GetAccessKeyLastUsed GetAccountAuthorizationDetails GetAccountPasswordPolicy GetAccountSummary GetContextKeysForCustomPolicy
        GetContextKeysForPrincipalPolicy GetGroup GetGroupPolicy GetLoginProfile GetOpenIDConnectProvider GetPolicy GetPolicyVersion
        GetRole GetRolePolicy GetTarget GetUser GetUserPolicy ImportAccessKey ListAccessKeys ListAccountAliases
        ListAttachedGroupPolicies ListAttachedRolePolicies ListAttachedUserPolicies ListEntitiesForPolicy ListGroupPolicies ListGroups
        ListGroupsForUser ListInstanceProfiles ListInstanceProfilesForRole ListMFADevices ListOpenIDConnectProviderTags
        ListOpenIDConnectProviders ListPolicies ListPolicyTags ListPolicyVersions ListRolePolicies ListRoleTags ListRoles
        ListSAMLProviders ListSSHPublicKeys ListServerCertificates ListServiceSpecificCredentials ListSigningCertificates ListTargets
        ListUserPolicies ListUserTags ListUsers ListVirtualMFADevices PurgeTarget PutGroupPolicy PutRolePermissionsBoundary
        PutRolePolicy PutUserPermissionsBoundary PutUserPolicy RemoveClientIDFromOpenIDConnectProvider RemoveUserFromGroup
        ReplaceAccountRootKey ResumeAccount SetDefaultPolicyVersion SimulateCustomPolicy SimulatePrincipalPolicy SuspendAccount
        TagOpenIDConnectProvider TagPolicy TagRole TagUser TestTarget UntagOpenIDConnectProvider UntagPolicy UntagRole UntagUser
        UpdateAccessKey UpdateAccountLimit UpdateAccountQuota UpdateAssumeRolePolicy UpdateGroup UpdateOpenIDConnectProviderThumbprint
        UpdateRole UpdateRoleDescription UpdateTarget UpdateUser""",
    "kms": """
        CancelKeyDeletion CreateAlias CreateGrant CreateKey Decrypt DeleteAlias DeleteImportedKeyMaterial DeriveSharedSecret
        DescribeCustomKeyStores DescribeKey DisableKey DisableKeyRotation EnableKey EnableKeyRotation Encrypt GenerateDataKey
        GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext GenerateDataKeyWithoutPlaintext GenerateMac GenerateRandom
        GetKeyLastUsage GetKeyPolicy GetKeyRotationStatus GetParametersForImport GetPublicKey ImportKeyMaterial ListAliases ListGrants
        ListKeyPolicies ListKeyRotations ListKeys ListResourceTags ListRetirableGrants PutKeyPolicy ReEncrypt ReplicateKey RetireGrant
        RevokeGrant RotateKeyOnDemand ScheduleKeyDeletion Sign TagResource UntagResource UpdateAlias UpdateKeyDescription
        UpdatePrimaryRegion Verify VerifyMac""",
    "pages": """
        /-/admin /-/console /-/live /-/ready /-/sign-on""",
    "s3": """
        AbortMultipartUpload CompleteMultipartUpload CopyObject CreateBucket CreateMultipartUpload CreateSession DeleteBucket
        DeleteBucketCors DeleteBucketEncryption DeleteBucketInventoryConfiguration DeleteBucketLifecycle DeleteBucketOwnershipControls
        DeleteBucketPolicy DeleteBucketQuota DeleteBucketReplication DeleteBucketTagging DeleteBucketWebsite DeleteObject
        DeleteObjectTagging DeleteObjects DeletePublicAccessBlock GetBucketAbac GetBucketAccelerateConfiguration GetBucketAcl
        GetBucketAnalyticsConfiguration GetBucketCors GetBucketEncryption GetBucketIntelligentTieringConfiguration
        GetBucketInventoryConfiguration GetBucketLifecycleConfiguration GetBucketLocation GetBucketLogging
        GetBucketMetricsConfiguration GetBucketNotificationConfiguration GetBucketOwnershipControls GetBucketPolicy
        GetBucketPolicyStatus GetBucketQuota GetBucketReplication GetBucketReplicationStatus GetBucketRequestPayment GetBucketTagging
        GetBucketVersioning GetBucketWebsite GetObject GetObjectAcl GetObjectAttributes GetObjectLegalHold GetObjectLockConfiguration
        GetObjectRetention GetObjectTagging GetPublicAccessBlock HeadBucket HeadObject ImportDeleteMarker ImportMultipartUpload
        ImportObject ListBucketAnalyticsConfigurations ListBucketIntelligentTieringConfigurations ListBucketInventoryConfigurations
        ListBucketMetricsConfigurations ListBuckets ListImportedVersions ListMultipartUploads ListObjectVersions ListObjects
        ListObjectsV2 ListParts ListenBucketNotification PostObject Preflight PutBucketAbac PutBucketAccelerateConfiguration
        PutBucketAcl PutBucketCors PutBucketEncryption PutBucketInventoryConfiguration PutBucketLifecycleConfiguration PutBucketLogging
        PutBucketNotificationConfiguration PutBucketOwnershipControls PutBucketPolicy PutBucketQuota PutBucketReplication
        PutBucketRequestPayment PutBucketTagging PutBucketVersioning PutBucketWebsite PutObject PutObjectAcl PutObjectLegalHold
        PutObjectLockConfiguration PutObjectRetention PutObjectTagging PutPublicAccessBlock RenameObject ResyncBucketReplication
        UpdateObjectEncryption UpdateReplica UploadPart UploadPartCopy Website""",
    "s3control": """
        CreateAccessPoint CreateJob DeleteAccessPoint DeleteAccessPointPolicy DeleteAccessPointScope DeleteJobTagging DescribeJob
        GetAccessPoint GetAccessPointPolicy GetAccessPointPolicyStatus GetAccessPointScope GetJobTagging ListAccessPoints
        ListAccessPointsForDirectoryBuckets ListJobs ListTagsForResource PutAccessPointPolicy PutAccessPointScope PutJobTagging
        TagResource UntagResource UpdateJobPriority UpdateJobStatus""",
    "sqs": """
        ChangeMessageVisibility ChangeMessageVisibilityBatch CreateQueue DeleteMessage DeleteMessageBatch DeleteQueue
        GetQueueAttributes GetQueueUrl ListQueueTags ListQueues PurgeQueue ReceiveMessage SetQueueAttributes TagQueue UntagQueue""",
    "sts": """
        AssumeRole AssumeRoleWithWebIdentity GetAccessKeyInfo GetCallerIdentity GetFederationToken GetSessionToken""",
}
