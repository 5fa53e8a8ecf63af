package coffer.iam.directory;

import coffer.iam.record.ManagedPolicy;
import coffer.iam.record.ManagedPolicy.Version;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The AWS managed policies about the services that Coffer has, with the statements that AWS gives
 * them for these services, and two for the admin API.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/aws-managed-policy/latest/reference/policy-list.html">AWS
 *     managed policies</a>
 */
public final class AwsManagedPolicies {
  private static final long CREATED = Instant.parse("2015-02-06T18:39:46Z").toEpochMilli();

  private static final Map<String, ManagedPolicy> BY_ARN =
      Stream.of(
              policy("AdministratorAccess", "/", allow("\"*\"")),
              policy("PowerUserAccess", "/", powerUser()),
              policy(
                  "ReadOnlyAccess",
                  "/",
                  allow(
                      "\"s3:Get*\", \"s3:List*\", \"kms:Describe*\", \"kms:Get*\", \"kms:List*\","
                          + " \"iam:Get*\", \"iam:List*\", \"iam:Simulate*\","
                          + " \"cloudtrail:LookupEvents\"")),
              policy("AmazonS3FullAccess", "/", allow("\"s3:*\", \"s3-object-lambda:*\"")),
              policy(
                  "AmazonS3ReadOnlyAccess",
                  "/",
                  allow(
                      "\"s3:Get*\", \"s3:List*\", \"s3:Describe*\", \"s3-object-lambda:Get*\","
                          + " \"s3-object-lambda:List*\"")),
              policy(
                  "AWSKeyManagementServicePowerUser",
                  "/",
                  allow(
                      "\"kms:CreateAlias\", \"kms:CreateKey\", \"kms:DeleteAlias\","
                          + " \"kms:Describe*\", \"kms:GenerateRandom\", \"kms:Get*\","
                          + " \"kms:List*\", \"kms:TagResource\", \"kms:UntagResource\","
                          + " \"iam:ListGroups\", \"iam:ListRoles\", \"iam:ListUsers\"")),
              policy(
                  "AWSCloudTrail_ReadOnlyAccess",
                  "/",
                  allow(
                      "\"cloudtrail:Get*\", \"cloudtrail:Describe*\", \"cloudtrail:List*\","
                          + " \"cloudtrail:LookupEvents\"")),
              policy("CofferAdminFullAccess", "/", allow("\"coffer:*\"")),
              policy("CofferAdminReadOnlyAccess", "/", allow("\"coffer:Get*\", \"coffer:List*\"")),
              policy("IAMFullAccess", "/", allow("\"iam:*\"")),
              policy(
                  "IAMReadOnlyAccess",
                  "/",
                  allow(
                      "\"iam:GenerateCredentialReport\","
                          + " \"iam:GenerateServiceLastAccessedDetails\", \"iam:Get*\","
                          + " \"iam:List*\", \"iam:SimulateCustomPolicy\","
                          + " \"iam:SimulatePrincipalPolicy\"")))
          .collect(Collectors.toUnmodifiableMap(ManagedPolicy::arn, policy -> policy));

  private AwsManagedPolicies() {}

  static Optional<ManagedPolicy> find(String arn) {
    return Optional.ofNullable(BY_ARN.get(arn));
  }

  /** All of them, sorted by name. */
  public static List<ManagedPolicy> all() {
    return BY_ARN.values().stream()
        .sorted(Comparator.comparing(ManagedPolicy::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  private static ManagedPolicy policy(String name, String path, String json) {
    var id = "ANPA" + (name.toUpperCase(Locale.ROOT) + "A".repeat(17)).substring(0, 17);
    return new ManagedPolicy(
        "aws",
        name,
        path,
        id,
        "",
        CREATED,
        CREATED,
        "v1",
        List.of(new Version("v1", json, CREATED)),
        1,
        Map.of());
  }

  private static String allow(String actions) {
    return "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Action\": ["
        + actions
        + "], \"Resource\": \"*\"}]}";
  }

  private static String powerUser() {
    return """
    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "NotAction": ["iam:*", \
    "organizations:*", "account:*"], "Resource": "*"}, {"Effect": "Allow", "Action": \
    ["iam:ListRoles", "account:GetAccountInformation", "account:ListRegions"], "Resource": "*"}]}\
    """;
  }
}
