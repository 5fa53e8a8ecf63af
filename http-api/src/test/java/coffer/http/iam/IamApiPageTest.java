package coffer.http.iam;

import coffer.http.fakes.InMemoryKeyRing;
import coffer.http.fakes.ReferencePage;
import coffer.iam.operation.IamOperation;
import coffer.iam.operation.IamOperation.Area;
import java.io.IOException;
import java.time.Clock;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

/** The manual's page of the IAM API, which follows from the table of operations. */
final class IamApiPageTest {
  private static final String INTRODUCTION =
      """
      # IAM API

      Users, groups, roles and policies are managed as on AWS, by the AWS CLI, SDKs and Terraform, on the same port as S3. How to begin:
      [users and roles](../operate/users.md). Each operation needs the IAM action of its own name, for example `iam:CreateUser`, on the user,
      group, role or policy that it is about. All of them leave a record in the [audit log](../security.md#audit-log).
      Temporary credentials come from the [STS API](sts-api.md).

      An operation that is not listed is answered with `InvalidAction`.

      ## Permissions

      The resource is the user, group, role, policy or provider with its real path and spelling. UpdateUser and UpdateGroup need the action on the old and on the new ARN. A creation with tags also needs
      the action that tags, such as `iam:TagUser`. Managed policies of other accounts are not found.

      | condition key | value | in |
      |---|---|---|
      | `iam:PermissionsBoundary` | the boundary that is given | CreateUser, CreateRole, PutUserPermissionsBoundary, PutRolePermissionsBoundary |
      | `iam:PermissionsBoundary` | the boundary that the user or role has | attaching, detaching, putting and deleting its policies; deleting its boundary; GetRole, DeleteRole, UpdateRole, UpdateRoleDescription, UpdateAssumeRolePolicy |
      | `iam:PolicyARN` | the managed policy | attaching and detaching |
      | `iam:ResourceTag/NAME`, `aws:ResourceTag/NAME` | the tags that the resource has | all operations on a resource that exists |
      | `aws:RequestTag/NAME` | the tags that are given | creating and tagging |
      | `aws:TagKeys` | the keys that are given or removed | creating, tagging and untagging |

      Deleting or renaming a user or role changes [whom a policy names](permissions.md#whom-a-policy-names).
      """;

  private static final String SIMULATION =
      """
      The simulator decides as requests are decided. It knows the policies of the request and of `PolicySourceArn`, not those of buckets and keys: pass one as `ResourcePolicy`. The caller's ARN, account,
      name, ID and tags are set as condition keys; all others come from `ContextEntries`. `ResourceHandlingOption` is refused.

      """;

  @Test
  void pageListsAllOperations() throws IOException {
    ReferencePage.assertCurrent("iam-api.md", page());
  }

  private static String page() {
    var operations = InMemoryKeyRing.iam(Clock.systemUTC()).operations();
    var page = new StringBuilder(INTRODUCTION);
    for (var area : Area.values()) {
      page.append("\n## ").append(area.title()).append("\n\n");
      if (area == Area.SIMULATION) {
        page.append(SIMULATION);
      }
      if (area == Area.ABSENT) {
        page.append(
                "Tools read these before they delete a user or role. The answer is an empty list")
            .append(" or `NoSuchEntity`.\n\n");
      }
      operations.stream()
          .filter(operation -> operation.area() == area)
          .map(IamOperation::name)
          .sorted(Comparator.naturalOrder())
          .forEach(name -> page.append("- ").append(name).append('\n'));
    }
    return page.toString();
  }
}
