package coffer.http.iam;

import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.ReferencePage;
import coffer.iam.directory.AwsManagedPolicies;
import coffer.iam.operation.IamOperation;
import coffer.iam.operation.IamOperation.Area;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's page of the IAM API, which follows from the table of operations. */
final class IamApiPageTest {
  @Test
  void pageListsAllOperations() throws IOException {
    new ReferencePage("iam-api.md")
        .table(
            "Operations",
            "Area | Operations",
            Stream.of(Area.values()).map(area -> List.of(area.title(), operations(area))))
        .table(
            "AWS managed policies",
            "Policy ARN",
            AwsManagedPolicies.all().stream().map(policy -> List.of("`" + policy.arn() + "`")))
        .assertCurrent();
  }

  private static String operations(Area area) {
    return EmptyServices.iam(Clock.systemUTC()).operations().stream()
        .filter(operation -> operation.area() == area)
        .map(IamOperation::name)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
