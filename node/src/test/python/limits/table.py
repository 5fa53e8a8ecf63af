"""For each row of the manual's tables of limits: its probes, the tests that cover it, or why it is no input."""

from . import of_iam, of_jobs, of_kms, of_requests, of_s3, of_sqs
from .check import Count, NoInput, Size, Tested

TIME = [NoInput("a duration")]
TOO_LONG = "MaxMessageLengthExceeded"
HEAD = "RequestHeaderSectionTooLarge"
QUOTA = "LimitExceeded"
INVALID = "ValidationException"
JSON = "SerializationException.*more than"
WORK = "too much work"
MEMORY = [Tested("test_memory_of_an_account"), Tested("largeAccountsLeaveRoomForSmallOnes")]
NO_FILE = "absent"
NO_ELEMENT = "Delete has no element"

BUCKETS = {
    "Buckets per account": [Count(of_s3.buckets, "TooManyBuckets")],
    "Keys and headers in a listing page": [NoInput("the size of an answer")],
    "Object size": [Tested("largestObjectHasTenThousandParts")],
    "Single PUT, or one part": [Tested("rejectsTooLargeContentLength"), Tested("rejectsTooLargeStream")],
    "Parts per upload": [Size(of_s3.part_number, "InvalidArgument.*10000"), Tested("invalidPartListsAreRejected")],
    "Object key": [Size(of_s3.key, "KeyTooLongError")],
    "User metadata*": [Size(of_s3.user_metadata, "MetadataTooLarge")],
    "System metadata*": [Size(of_s3.system_metadata, HEAD + ".*system metadata")],
    "Tags": [Size(of_s3.object_tags, "more than 10 tags"), Size(of_s3.bucket_tags, "more than 50 tags", number=1)],
    "Tag length": [Size(of_s3.tag_key, "InvalidTag"), Size(of_s3.tag_value, "InvalidTag", number=1)],
    "Keys per listing page or DeleteObjects request": [Size(of_s3.deleted_keys, "more than 1000 elements")],
    "Notification rules per bucket": [Size(of_s3.notification_rules, "100")],
    "Listeners per node": [Tested("oneAccountCannotTakeAllPlaces")],
    "Bytes and objects per bucket or account": [NoInput("a setting")],
    "Lifecycle rules per bucket": [Size(of_s3.lifecycle_rules, "more than 1000 elements")],
    "Replication rules per bucket": [Size(of_s3.replication_rules, "1000"), Size(of_s3.replication_destinations, "28", number=1)],
    "CORS rules per bucket": [Size(of_s3.cors_rules, "more than 100 elements")],
    "Routing rules per website": [Size(of_s3.routing_rules, "InvalidRequest.*50")],
    "Inventory configurations per bucket": [Count(of_s3.inventories, "TooManyConfigurations")],
    "Inventory report": [Tested("fileEndsAtItsLimitOfBytes"), Tested("reportOfTooManyFilesIsNotAnnounced")],
    "Bucket access logs waiting for delivery": [NoInput("a share of memory")],
    "Form fields before the file in a browser upload": [Size(of_requests.form_fields, "MaxPostPreDataLengthExceeded", slack=128)],
    "Grants per ACL": [Size(of_s3.grants, "at most 100 grants")],
    "Default retention of Object Lock": [Size(of_s3.retention_days, "too large"), Size(of_s3.retention_years, "too large", number=1)],
    "Bucket policy or access point policy": [Size(of_s3.bucket_policy, "20480"), Size(of_s3.access_point_policy, "20 KiB")],
    "Access points per account": [Count(of_s3.access_points, "TooManyAccessPoints")],
    "Access point name": [Size(of_s3.access_point_name, "InvalidAccessPoint", number=1)],
    "Prefixes in an access point's scope": [Size(of_s3.scope_prefixes, "256")],
    "Download of a replaced or deleted object": TIME,
    "Lifetime of *": TIME,
    "Listed sessions": [NoInput("the length of a list that the node keeps")],
    "Different buckets and principals whose sessions an account ends": [Tested("accountAtItsLimitHindersNoOther")],
    "Clock skew between client and server": TIME,
}

USERS = {
    "Accounts": [Count(of_iam.accounts, QUOTA, present=of_iam.accounts_present)],
    "Webhooks and sites": [Count(of_iam.webhooks, QUOTA)],
    "Users with a rate limit of their own, per account": [Count(of_iam.rate_limits, QUOTA)],
    "Users, groups and roles per account": [Count(of_iam.users, QUOTA), Count(of_iam.groups, QUOTA), Count(of_iam.roles, QUOTA)],
    "Managed policies per account": [Count(of_iam.managed_policies, QUOTA)],
    "OpenID Connect providers per account": [Count(of_iam.providers, QUOTA)],
    "Access keys per user": [Count(of_iam.access_keys, QUOTA), Count(of_iam.imported_keys, QUOTA, number=1)],
    "Groups per user": [Count(of_iam.memberships, QUOTA)],
    "Changes of a user's name or path": [Count(of_iam.renames, QUOTA)],
    "Managed policies attached to a user, group or role": [Count(of_iam.attachments, QUOTA)],
    "All inline policies of an identity, without white space":
        [Size(of_iam.user_policy, QUOTA, far=3), Size(of_iam.group_policy, QUOTA, number=1, far=3),
         Size(of_iam.role_policy, QUOTA, number=2, far=3)],
    "Managed policy, without white space":
        [Size(of_iam.managed_policy, QUOTA, far=5), Count(of_iam.policy_versions, QUOTA, number=1, present=lambda: 1)],
    "Trust policy": [Size(of_iam.trust_policy, QUOTA, far=5)],
    "Policy of a user in the configuration file": [NoInput("part of the configuration")],
    "Tags per resource or session": [Size(of_iam.user_tags, "50"), Size(of_iam.session_tags, "50")],
    "Session policies": [Size(of_iam.session_policy, "2048"), Size(of_iam.session_policy_arns, "10", number=1)],
    "All inline policies of an identity, with white space": [Size(of_iam.blank_policies, "131072", far=2)],
    "Any one policy, with white space": [Size(of_iam.blank_policy, "32768|131072")],
    "Memory of an account's*": MEMORY,
    "Work of the policies of one request": [Size(of_s3.steps, WORK, slack=100_000, far=7, heavy=True),
                                            Tested("allEntriesOfDeleteObjectsShareABoundOfWork")],
    "Text after policy variables are replaced": [Size(of_s3.variables, WORK, slack=256, far=3)],
    "Input of a policy simulation": [Size(of_iam.simulated_policies, "262144 characters", far=2, heavy=True),
                                     Size(of_iam.simulated_value, "65536 characters", number=1, far=8, heavy=True),
                                     Size(of_iam.simulated_pairs, "InvalidInput", number=2, heavy=True)],
    "Action and resource in a simulation": [Size(of_iam.simulated_action, "128"), Size(of_iam.simulated_resource, "2048", number=1)],
    "Page of an IAM list or simulation": [NoInput("the size of an answer")],
    "Credentials from *": TIME,
}

REQUESTS = {
    "Request target, or one header value":
        [Size(of_requests.target, "request target has more"), Size(of_requests.range_of_blanks, HEAD), Size(of_requests.entity_tags, HEAD)],
    "Header name": [Size(of_requests.header_name, HEAD)],
    "Request line and headers together": [Size(of_requests.head, HEAD)],
    "Headers": [Size(of_requests.headers, HEAD)],
    "Parameters in a query*": [Size(of_requests.query_parameters, "more than 1000 parameters"),
                               Size(of_requests.form_parameters, "more than 1000 parameters")],
    "Headers that a CORS preflight request names": [Size(of_requests.preflight, "AccessForbidden")],
    "Pairs in `x-amz-server-side-encryption-context`": [Size(of_requests.context_pairs, "InvalidArgument")],
    "Chunk of *": [NoInput("no limit")],
    "Size line of such a chunk*": [Size(of_requests.chunk_extension, "IncompleteBody", slack=4),
                                   Size(of_requests.trailers, "IncompleteBody", slack=8)],
    "Size line or trailer of an `aws-chunked` body": [Size(of_requests.aws_chunk_line, "aws-chunked body is malformed", slack=2)],
    "Time *": TIME,
}

DOCUMENTS = {
    "Body of DeleteObjects or CompleteMultipartUpload":
        [Size(of_requests.escaped_keys, TOO_LONG, far=4, heavy=True),
         Size(of_s3.completion, TOO_LONG, fails="InvalidPart<", far=4, heavy=True)],
    "Keys, version IDs and conditions*": [Size(of_requests.overlong_keys, "KeyTooLongError", far=6, heavy=True)],
    "Lifecycle or replication configuration":
        [Size(of_s3.lifecycle_bytes, TOO_LONG, heavy=True), Size(of_s3.replication_bytes, TOO_LONG)],
    "Inventory configuration": [Size(of_s3.inventory_bytes, TOO_LONG)],
    "Other XML bodies of S3*": [Size(of_s3.cors_bytes, TOO_LONG), Size(of_s3.tagging_bytes, TOO_LONG)],
    "Body of an S3 Control request": [Size(of_s3.control_bytes, TOO_LONG)],
    "Body of a request to IAM, STS, SQS or CloudTrail":
        [Size(of_requests.iam_body, "too large", heavy=True), Size(of_requests.sqs_body, "too large", heavy=True),
         Size(of_requests.cloudtrail_body, "too large"),
         Size(of_requests.unsigned_sts_body, "too large", number=1, fails="ValidationError")],
    "XML elements": [Size(of_requests.xml_elements, "more than 100000 elements", fails=NO_ELEMENT, far=10, heavy=True),
                     Size(of_requests.xml_depth, "more than 32 elements within", number=1, fails=NO_ELEMENT, far=10_000)],
    "One text, tag or comment in XML": [Size(of_requests.xml_text, "text, tag or comment", far=3),
                                        Size(of_requests.xml_comment, "text, tag or comment", slack=64 << 10, far=3, heavy=True)],
    "JSON of SQS and CloudTrail": [Size(of_requests.sqs_tokens, JSON, far=60), Size(of_requests.cloudtrail_tokens, JSON, far=60),
                                   Size(of_requests.sqs_depth, JSON, number=1, far=10_000)],
    "JSON of KMS": [Size(of_requests.kms_depth, "SerializationException", far=5000)],
    "JSON of a policy": [Size(of_requests.policy_statements, "500|larger than 32768", far=2),
                         Size(of_requests.policy_depth, "nest", number=1, fails="MalformedPolicy", far=500)],
    "`manifest.json` of a batch job": [Size(of_jobs.manifest_bytes, "larger than 8 MiB", fails=NO_FILE, far=3),
                                       Size(of_jobs.manifest_files, "more than 100,000 files", number=1, fails=NO_FILE, far=4),
                                       Size(of_jobs.manifest_depth, "more than 16 levels", number=2, fails=NO_FILE, far=10_000)],
    "File of an inventory that a job reads": [Tested("whatAFileUnpacksToIsLimited")],
    "Row of a job's manifest": [Tested("whatHasTwoMeaningsFailsWithItsLine")],
    "Configuration file": [NoInput("part of the configuration")],
    "JSON of the policy of a browser upload": [Size(of_requests.form_policy_depth, "Invalid JSON", fails="Unexpected", far=50)],
}

KMS = {
    "Keys and aliases per account": [Count(of_kms.keys, QUOTA), Count(of_kms.aliases, QUOTA)],
    "Message to sign, verify or authenticate": [Size(of_kms.message, INVALID)],
    "Memory of an account's*": MEMORY,
    "Queued *": [NoInput("the length of a queue")],
    "Ciphertext for Decrypt": [Size(of_kms.ciphertext, INVALID, fails="InvalidCiphertextException")],
    "Data key, or output of GenerateRandom": [Size(of_kms.data_key, INVALID, number=1), Size(of_kms.random_bytes, INVALID, number=1)],
    "Encryption context": [Size(of_kms.context, INVALID)],
    "Key description": [Size(of_kms.description, INVALID)],
    "Alias name": [Size(of_kms.alias_name, INVALID)],
    "Key policy": [Size(of_kms.key_policy, QUOTA, far=3)],
    "Grants per key": [Count(of_kms.grants, QUOTA)],
    "Grant tokens per request": [Size(of_kms.grant_tokens, INVALID)],
    "Encryption context in a grant constraint": [Size(of_kms.constraint_pairs, INVALID), Size(of_kms.constraint_value, INVALID, number=1)],
    "Tags per key": [Size(of_kms.key_tags, "TagException")],
    "On-demand rotations per key": [Count(of_kms.rotations, QUOTA)],
    "Request body": [Size(of_requests.kms_body, "too large", heavy=True)],
}

SQS = {
    "Queues of an account": [Count(of_sqs.queues, "OverLimit")],
    "Stored events of an account": [Tested("queuesOfAnAccountShareALimit")],
    "Name": [Size(of_sqs.queue_name, "InvalidParameterValue")],
    "Tags of a queue": [Size(of_sqs.queue_tags, "InvalidParameterValue")],
    "Messages received and not deleted": [Tested("limitsHoldForTheAccountAndTheNode")],
}

JOBS = {
    "Unfinished jobs per account": [Tested("test_account_has_a_limit_of_unfinished_jobs")],
    "Tasks of these jobs together": [Tested("storedTasksOfAnAccountAreLimitedByTheirSize")],
    "Ended jobs per account": [Tested("oldestEndedJobMakesRoom")],
    "Body of CreateJob": [Size(of_jobs.job_bytes, TOO_LONG)],
    "Tags per job": [Size(of_jobs.job_tags, "TooManyTagsException")],
    "Jobs in progress at a time*": [NoInput("a share of threads")],
    "Tasks at a time*": [NoInput("a share of threads")],
}

TABLE = {f"{section}: {item}": entries for section, items in {
    "limits/Buckets and objects": BUCKETS,
    "limits/Repair": {"*": [NoInput("what a node keeps for its own work")]},
    "limits/Users and roles": USERS,
    "limits/Requests": REQUESTS,
    "limits/Documents": DOCUMENTS,
    "limits/Connections and memory": {"*": [NoInput("a share of memory or of connections")]},
    "kms-api/Limits": KMS,
    "sqs-api/Limits": SQS,
    "batch/Limits": JOBS,
}.items() for item, entries in items.items()}
