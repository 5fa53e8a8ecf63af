package coffer.http.control;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.wire.Query;
import coffer.http.wire.S3Response;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.bucket.BucketKind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The listings of an account's access points, sorted by name. */
final class AccessPointLists {
  private static final int PAGE_MAX = 1_000;

  private final AccessPoints points;
  private final Access access;

  AccessPointLists(AccessPoints points, Access access) {
    this.points = points;
    this.access = access;
  }

  CompletionStage<S3Response> general(ControlCall call) {
    access.authorizeIdentity(call.call(), "s3:ListAccessPoints", "*");
    var query = call.call().request().query();
    var source = query.first("dataSourceId");
    var type = query.first("dataSourceType");
    return page(
        call,
        "ListAccessPoints",
        "bucket",
        BucketKind.GENERAL_PURPOSE,
        point ->
            (source.isEmpty() || source.equals(point.fileSystem()))
                && (type.isEmpty() || type.get().equals("FSX") == point.fileSystem().isPresent()));
  }

  CompletionStage<S3Response> directory(ControlCall call) {
    access.authorizeIdentity(call.call(), "s3express:ListAccessPointsForDirectoryBuckets", "*");
    return page(
        call,
        "ListAccessPointsForDirectoryBuckets",
        "directoryBucket",
        BucketKind.DIRECTORY,
        point -> true);
  }

  /** The token of the next page is the last name of this one. */
  private CompletionStage<S3Response> page(
      ControlCall call,
      String operation,
      String bucketParameter,
      BucketKind kind,
      Predicate<AccessPoint> wanted) {
    var query = call.call().request().query();
    var bucket = query.first(bucketParameter);
    var after = query.first("nextToken").orElse("");
    int limit = limit(query);
    var xml = ControlAnswer.result(operation).open("AccessPointList");
    int count = 0;
    var last = "";
    var listed =
        points
            .list(call.account(), after)
            .filter(point -> point.kind() == kind)
            .filter(point -> bucket.isEmpty() || bucket.get().equals(point.bucket()))
            .filter(wanted)
            .limit(limit + 1L)
            .toList();
    for (var point : listed) {
      if (count++ == limit) {
        xml.close().text("NextToken", last);
        break;
      }
      xml.open("AccessPoint");
      AccessPointCalls.describe(point, xml);
      xml.close();
      last = point.name();
    }
    return CompletableFuture.completedStage(S3Response.xml(200, xml.bytes()));
  }

  /** The size of a page of any listing of this API. */
  static int limit(Query query) {
    var text = query.first("maxResults").orElse("1000");
    try {
      int limit = Integer.parseInt(text);
      if (limit >= 0 && limit <= PAGE_MAX) {
        return limit == 0 ? PAGE_MAX : limit;
      }
    } catch (NumberFormatException none) {
      // Refused below, like a number out of range.
    }
    throw new S3Exception(S3Error.InvalidArgument, "maxResults must be from 0 to 1000.");
  }
}
