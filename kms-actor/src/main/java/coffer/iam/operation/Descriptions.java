package coffer.iam.operation;

import coffer.iam.binding.PrincipalBinding;
import coffer.iam.directory.IamDirectory;
import coffer.iam.record.Identity;
import coffer.iam.record.ManagedPolicy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The structures with which the API describes identities and policies. */
final class Descriptions {
  /** The values of the API's filters by kind. */
  static final List<String> ENTITY_TYPES =
      List.of("User", "Role", "Group", "LocalManagedPolicy", "AWSManagedPolicy");

  private final PrincipalBinding binding;

  Descriptions(PrincipalBinding binding) {
    this.binding = binding;
  }

  /** An identity as in listings. */
  Fields brief(Identity identity) {
    var word = identity.kind().word();
    var shown =
        new Fields()
            .with("Path", identity.path())
            .with(word + "Name", identity.name())
            .with(word + "Id", identity.id())
            .with("Arn", identity.arn())
            .time("CreateDate", identity.createdMillis());
    var role = identity.role();
    if (role != null) {
      shown
          .with("AssumeRolePolicyDocument", encoded(binding.shownPolicy(role.trust())))
          .with("Description", role.description().isEmpty() ? null : role.description())
          .with("MaxSessionDuration", role.sessionSecondsMax());
    }
    return shown;
  }

  /** An identity with its tags and permissions boundary. */
  Fields full(Identity identity) {
    return withBoundary(brief(identity), identity).tags(identity.tags());
  }

  static Fields withBoundary(Fields shown, Identity identity) {
    var boundary = identity.grants().boundary();
    return boundary == null
        ? shown
        : shown.with(
            "PermissionsBoundary",
            new Fields()
                .with("PermissionsBoundaryType", "Policy")
                .with("PermissionsBoundaryArn", boundary));
  }

  /**
   * @param attachments the number of identities that have the policy, and of those that it bounds
   */
  static Fields policy(ManagedPolicy policy, Attachments attachments) {
    return new Fields()
        .with("PolicyName", policy.name())
        .with("PolicyId", policy.id())
        .with("Arn", policy.arn())
        .with("Path", policy.path())
        .with("DefaultVersionId", policy.defaultVersion())
        .with("AttachmentCount", attachments.attached(policy))
        .with("PermissionsBoundaryUsageCount", attachments.bounds(policy))
        .with("IsAttachable", true)
        .time("CreateDate", policy.createdMillis())
        .time("UpdateDate", policy.updatedMillis());
  }

  /** The numbers of an account's identities that use a policy. */
  record Attachments(IamDirectory directory, String account) {
    int attached(ManagedPolicy policy) {
      return directory.attachments(account, policy.arn());
    }

    int bounds(ManagedPolicy policy) {
      return directory.boundaries(account, policy.arn());
    }
  }

  static Fields version(ManagedPolicy policy, ManagedPolicy.Version version) {
    return new Fields()
        .with("VersionId", version.id())
        .with("IsDefaultVersion", version.id().equals(policy.defaultVersion()))
        .time("CreateDate", version.createdMillis());
  }

  /** A policy document as the API returns it: percent-encoded by RFC 3986. */
  static String encoded(String json) {
    return URLEncoder.encode(json, StandardCharsets.UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }
}
