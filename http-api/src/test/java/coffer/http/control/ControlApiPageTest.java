package coffer.http.control;

import coffer.fixture.Unreachable;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.ReferencePage;
import coffer.http.fakes.Samples;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Permissions;
import coffer.http.s3.access.S3Roles;
import coffer.store.job.Jobs;
import coffer.store.job.MemoryJobRows;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The test of the documentation page of the S3 Control API against the table of operations. */
final class ControlApiPageTest {
  @Test
  void pageMatchesOperationsTable() throws IOException {
    var points = EmptyServices.points();
    var buckets = new InMemoryBuckets();
    var clock = Clock.systemUTC();
    var region = "us-east-1";
    var access =
        new Access(
            buckets, new Permissions(), Samples.NO_OBJECTS, new FakeKeys(), region, clock, points);
    var operations =
        new ArrayList<>(
            ControlOperations.of(
                points, buckets, access, Optional.empty(), region, clock, new SecureRandom()));
    operations.addAll(
        ControlOperations.ofJobs(
            new Jobs(new MemoryJobRows()), access, Unreachable.of(S3Roles.class), region, clock));
    new ReferencePage("s3-control-api.md")
        .table(
            "Operations",
            "Operation | Request | Buckets",
            operations.stream().map(ControlApiPageTest::row))
        .assertCurrent();
  }

  private static List<String> row(ControlOperation operation) {
    var kinds =
        operation.general() && operation.directory()
            ? "all"
            : operation.general() ? "general purpose" : "directory";
    var request = "`%s /v20180820/%s`".formatted(operation.method(), operation.path());
    return List.of(operation.name(), request, kinds);
  }
}
