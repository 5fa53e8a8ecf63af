package coffer.http.s3.routing;

import coffer.http.fakes.ReferencePage;
import coffer.http.s3.routing.Route.Kinds;
import coffer.http.s3.routing.Route.Support;
import coffer.http.s3.routing.Route.Target;
import coffer.http.s3.routing.Route.Variant;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test of the documentation page of the S3 API against the table of operations. */
final class S3ApiPageTest {
  private static final String INTRODUCTION =
      """
      # S3 API

      Every operation of S3 by its name in the API, and how Coffer answers it. The older names `GetBucketLifecycle`, `PutBucketLifecycle`,
      `GetBucketNotification` and `PutBucketNotification` are the same requests as those that end in `Configuration`. Details of single
      operations: [where Coffer differs from S3](../clients.md#where-coffer-differs-from-s3).

      - **buckets**: the kinds of buckets that have the operation. On others it is refused.
      - **IAM action**: what [policies](permissions.md) must allow. On general purpose buckets it has the prefix `s3:`; the actions
        with `Version` are for requests with `versionId`. On directory buckets, operations on objects and listings need
        `s3express:CreateSession` instead, and those on the bucket the same action with the prefix `s3express:`. Copies
        also need `s3:GetObject` on the source, requests that give tags in a header `s3:PutObjectTagging`,
        and those that lock the new object `s3:PutObjectRetention` or `s3:PutObjectLegalHold`.
      - **audit**: whether requests leave a record in the [audit log](../security.md#audit-log).
      """;

  private static final String GUARDS =
      """
      ## Blocking SSE-C

      Whoever may write objects can encrypt them with a key that nobody else has. A general purpose bucket can refuse that:

      ```sh
      aws s3api put-bucket-encryption --bucket BUCKET \\
        --server-side-encryption-configuration '{"Rules":[{"BlockedEncryptionTypes":{"EncryptionType":["SSE-C"]}}]}'
      ```

      PUT, POST, copies and multipart uploads with SSE-C then get `403 AccessDenied`, also uploads that began earlier. Existing objects can still be read,
      and copied to another encryption. `NONE` or DeleteBucketEncryption lifts the block. A rule without `BlockedEncryptionTypes` keeps the block,
      and one without `ApplyServerSideEncryptionByDefault` keeps the default encryption. New buckets block nothing.

      ## Access by bucket tags

      ```sh
      aws s3api put-bucket-abac --bucket BUCKET --abac-status Status=Enabled
      ```

      | ABAC of a general purpose bucket | conditions on `aws:ResourceTag` and `s3:BucketTag` | tags are changed by |
      |---|---|---|
      | `Enabled` | allow and deny | TagResource and UntagResource of [S3 Control](s3-control-api.md). PutBucketTagging and DeleteBucketTagging get `400 BadRequest` |
      | `Disabled`, the default | give no access. Unlike on AWS, a Deny by tags holds | all four |

      In stores that commit 3bcc319 or an earlier one created, tags also give access to buckets whose status has never been set. Tags of directory buckets always count.
      CreateBucket takes tags for both kinds of buckets, and then also needs the action `TagResource`.

      In a cluster, blocking SSE-C and enabling ABAC need [feature level 3](../design/decisions/0037-a-stored-feature-level.md), because [earlier releases](../operate/upgrade.md) would ignore them.

      """;

  private static final String ABSENT =
      """
      ## Configurations that no bucket has

      Tools that manage buckets read all configurations and reset some. For general purpose buckets, reads are answered as AWS
      answers for a bucket without such a configuration; a PUT or DELETE
      that changes nothing succeeds. A PUT that asks for more is refused with `501 NotImplemented`, and so are all of them on directory buckets. The message says what to use instead.

      """;

  private static final String REFUSED =
      """
      ## Not in Coffer

      Refused with `501 NotImplemented`, the name of the feature and what to use instead, as are requests to Object Lambda. Access points are managed by the
      [S3 Control API](s3-control-api.md).

      """;

  @Test
  void pageMatchesOperationsTable() throws IOException {
    ReferencePage.assertCurrent("s3-api.md", page());
  }

  private static String page() {
    return INTRODUCTION
        + "\n## Buckets\n\n"
        + answered(Target.SERVICE, Target.BUCKET)
        + "\n## Objects\n\n"
        + answered(Target.OBJECT)
        + "\n"
        + GUARDS
        + ABSENT
        + table(
            "operation | request | IAM action | instead",
            rows(Support.ABSENT),
            S3ApiPageTest::absent)
        + "\n"
        + REFUSED
        + table(
            "operation | request | feature | instead",
            rows(Support.UNSUPPORTED),
            S3ApiPageTest::refused);
  }

  private static String answered(Target... targets) {
    return table(
        "operation | request | buckets | IAM action | audit",
        rows(Support.FULL).filter(route -> List.of(targets).contains(route.target())),
        S3ApiPageTest::answered);
  }

  private static Stream<Route> rows(Support support) {
    return Tables.WITHOUT_STORES.stream()
        .filter(route -> route.support() == support)
        .sorted(Comparator.comparing(Route::operation));
  }

  private interface Row {
    String of(Route route);
  }

  private static String table(String head, Stream<Route> routes, Row row) {
    var line = "|" + "---|".repeat(head.split("\\|").length) + "\n";
    return "| "
        + head
        + " |\n"
        + line
        + routes.map(route -> "| " + row.of(route) + " |\n").collect(Collectors.joining());
  }

  private static String answered(Route route) {
    return String.join(
        " | ",
        route.operation(),
        request(route),
        kinds(route.kinds()),
        actions(route),
        route.recording() == Route.Recording.NONE ? "" : "yes");
  }

  private static String absent(Route route) {
    return String.join(
        " | ",
        route.operation(),
        request(route),
        actions(route),
        Features.of(route.subresource()).map(Features::instead).orElse(""));
  }

  private static String refused(Route route) {
    var feature = route.handler() instanceof Unsupported refusal ? refusal.feature() : "";
    return String.join(
        " | ", route.operation(), request(route), feature, Features.instead(feature));
  }

  private static String actions(Route route) {
    return route.actions().isEmpty() ? "" : "`" + route.actions().replace(", ", "`, `") + "`";
  }

  private static String kinds(Kinds kinds) {
    return switch (kinds) {
      case ALL -> "all";
      case GENERAL_PURPOSE -> "general purpose";
      case DIRECTORY -> "directory";
    };
  }

  private static String request(Route route) {
    var path =
        switch (route.target()) {
          case SERVICE -> "/";
          case BUCKET -> "/BUCKET";
          case OBJECT -> "/BUCKET/KEY";
        };
    var subresource = route.subresource().isEmpty() ? "" : "?" + route.subresource();
    return "`" + route.method() + " " + path + subresource + variant(route.variant());
  }

  private static String variant(Variant variant) {
    return switch (variant) {
      case PLAIN -> "`";
      case COPY -> "`, with `x-amz-copy-source`";
      case VERSION_2 -> "?list-type=2`";
      case ONE -> "&id=ID`";
      case S3_EXPRESS -> "`, signed for `s3express`";
    };
  }
}
