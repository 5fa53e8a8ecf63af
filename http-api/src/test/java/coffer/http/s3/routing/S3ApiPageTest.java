package coffer.http.s3.routing;

import coffer.http.fakes.ReferencePage;
import coffer.http.s3.routing.Route.Kinds;
import coffer.http.s3.routing.Route.Support;
import coffer.http.s3.routing.Route.Target;
import coffer.http.s3.routing.Route.Variant;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test of the documentation page of the S3 API against the table of operations. */
final class S3ApiPageTest {
  private static final String ANSWERED = "Operation | Request | Buckets | IAM action | Audited";

  @Test
  void pageMatchesOperationsTable() throws IOException {
    new ReferencePage("s3-api.md")
        .table("Buckets", ANSWERED, answered(Target.SERVICE, Target.BUCKET))
        .table("Objects", ANSWERED, answered(Target.OBJECT))
        .table(
            "Configurations that are always empty",
            "Operation | Request | IAM action",
            routes(Support.ABSENT)
                .map(route -> List.of(route.operation(), request(route), actions(route))))
        .table("Unsupported operations", "Feature | Operations | Alternative", missingFeatures())
        .assertCurrent();
  }

  private static Stream<Route> routes(Support support) {
    return Tables.WITHOUT_STORES.stream()
        .filter(route -> route.support() == support)
        .sorted(Comparator.comparing(Route::operation));
  }

  private static Stream<List<String>> answered(Target... targets) {
    return routes(Support.FULL)
        .filter(route -> List.of(targets).contains(route.target()))
        .map(
            route ->
                List.of(
                    route.operation(),
                    request(route),
                    kinds(route.kinds()),
                    actions(route),
                    route.recording() == Route.Recording.NONE ? "" : "yes"));
  }

  /** Each missing feature with the operations that are refused, or that cannot turn it on. */
  private static Stream<List<String>> missingFeatures() {
    var operations = new TreeMap<String, StringJoiner>();
    Stream.concat(
            routes(Support.UNSUPPORTED),
            routes(Support.ABSENT).filter(route -> route.operation().startsWith("Put")))
        .forEach(
            route ->
                operations
                    .computeIfAbsent(feature(route), feature -> new StringJoiner(", "))
                    .add(route.operation()));
    return operations.entrySet().stream()
        .map(of -> List.of(of.getKey(), of.getValue().toString(), Features.instead(of.getKey())));
  }

  private static String feature(Route route) {
    return route.handler() instanceof Unsupported refusal
        ? refusal.feature()
        : Features.of(route.subresource()).orElseThrow();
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
