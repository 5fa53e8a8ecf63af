package coffer.node.importer.iam;

import coffer.node.importer.report.Report;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The report of all in an export that belongs to no user, group, policy or key of the plan. */
final class Remainder {
  private Remainder() {}

  static void report(MinioExport export, Report report) {
    mappings("user", export.userPolicies(), export.users().keySet(), export, report);
    mappings("group", export.groupPolicies(), export.groups().keySet(), export, report);
    mappings("user", export.externalPolicies(), Set.of(), export, report);
    export
        .groups()
        .forEach(
            (name, group) ->
                group.members().stream()
                    .filter(member -> !export.users().containsKey(member))
                    .forEach(
                        member ->
                            report.note("group " + name, "its member " + member + " is no user")));
    if (!export.users().isEmpty() || !export.serviceAccounts().isEmpty()) {
      report.note(
          "all users",
          "unlike in MinIO, listing buckets needs s3:ListAllMyBuckets, an upload with tags needs"
              + " s3:PutObjectTagging, and a missing object is 403 without s3:ListBucket");
    }
    export.unknown().forEach(what -> report.leftBehind(what, "this release does not know it"));
  }

  private static void mappings(
      String kind,
      Map<String, List<String>> mappings,
      Set<String> known,
      MinioExport export,
      Report report) {
    mappings.forEach(
        (name, policies) -> {
          var subject = kind + " " + name;
          if (known.contains(name)) {
            policies.stream()
                .filter(policy -> !export.policies().containsKey(policy))
                .forEach(policy -> report.note(subject, "MinIO has no policy " + policy));
          } else if (!policies.isEmpty()) {
            report.leftBehind(
                subject,
                "it belongs to LDAP or another identity provider; give it "
                    + String.join(", ", policies)
                    + " through single sign-on");
          }
        });
  }
}
