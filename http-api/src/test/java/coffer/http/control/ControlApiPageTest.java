package coffer.http.control;

import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.InMemoryKeyRing;
import coffer.http.fakes.ReferencePage;
import coffer.http.fakes.Samples;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Permissions;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The test of the documentation page of the S3 Control API against the table of operations. */
final class ControlApiPageTest {
  private static final String INTRODUCTION =
      """
      # S3 Control API

      The management of [access points](../clients.md#access-points), on the same port as S3. Requests have the path `/v20180820/...` and name the
      account of the caller in the header `x-amz-account-id`. The IAM action is the name of the operation with the prefix `s3:`, or
      `s3express:` for directory buckets, on the ARN of the access point or bucket. All calls leave a record in the [audit log](../security.md#audit-log).

      | operation | request | access points of |
      |---|---|---|
      """;

  private static final String REFUSED =
      """

      TagResource, UntagResource and ListTagsForResource also take the ARN of a bucket. They are the only way to change the tags of a bucket with
      [ABAC](s3-api.md#access-by-bucket-tags). A bucket or access point that does not exist is `404 NoSuchResource`.

      Access Grants, Batch Operations, Multi-Region Access Points, Object Lambda, Storage Lens, S3 on Outposts and the public access block of an account are
      refused with `501 NotImplemented` and the name of the feature.
      """;

  @Test
  void pageMatchesOperationsTable() throws IOException {
    ReferencePage.assertCurrent("s3-control-api.md", page());
  }

  private static String page() {
    var points = InMemoryKeyRing.points();
    var buckets = new InMemoryBuckets();
    var clock = Clock.systemUTC();
    var region = "us-east-1";
    var access =
        new Access(
            buckets, new Permissions(), Samples.NO_OBJECTS, new FakeKeys(), region, clock, points);
    return INTRODUCTION
        + ControlOperations.of(
                points, buckets, access, Optional.empty(), region, clock, new SecureRandom())
            .stream()
            .map(ControlApiPageTest::row)
            .collect(Collectors.joining())
        + REFUSED;
  }

  private static String row(ControlOperation operation) {
    var kinds =
        operation.general() && operation.directory()
            ? "all buckets"
            : operation.general() ? "general purpose buckets" : "directory buckets";
    return "| %s | `%s /v20180820/%s` | %s |\n"
        .formatted(operation.name(), operation.method(), operation.path(), kinds);
  }
}
