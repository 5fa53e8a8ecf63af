package coffer.http.s3.routing;

import coffer.http.auth.S3Call;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.parameter.ParameterTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The headers and query parameters of an operation of S3 or S3 Control. Names that belong to no
 * operation, such as {@code host} and those of signatures, always pass.
 */
public final class S3Parameters {
  private static final String OF_ALL = "*";
  private static final String METADATA = "x-amz-meta-";

  /** Operations of Coffer that take the parameters of one of S3. */
  private static final Map<String, String> LIKE =
      Map.of(
          "ImportObject",
          "PutObject",
          "ListenBucketNotification",
          "ListObjects",
          "UpdateReplica",
          "PutObject",
          "ReencryptObject",
          "UpdateObjectEncryption",
          "ImportMultipartUpload",
          "CreateMultipartUpload",
          "ListImportedVersions",
          "ListObjectVersions");

  private static final Map<String, S3Parameters> BY_OPERATION = byOperation();
  private static final S3Parameters WITHOUT_ROW = Objects.requireNonNull(BY_OPERATION.get(OF_ALL));

  private final Set<String> strayHeaders = new HashSet<>();
  private final Set<String> strayQuery = new HashSet<>();
  private final Set<String> ownQuery = new HashSet<>();

  private S3Parameters(Set<String> known, Set<String> own) {
    own.stream()
        .filter(name -> name.startsWith("?"))
        .forEach(name -> ownQuery.add(name.substring(1)));
    for (var name : known) {
      if (own.contains(name) || own.contains("!" + name)) {
        continue;
      }
      if (name.startsWith("?")) {
        strayQuery.add(name.substring(1));
      } else {
        strayHeaders.add(name);
      }
    }
  }

  private static Map<String, S3Parameters> byOperation() {
    var table = ParameterTable.read("s3");
    var known =
        table.entrySet().stream()
            .filter(row -> !row.getKey().equals(OF_ALL))
            .flatMap(row -> row.getValue().stream())
            .filter(name -> !name.startsWith("!"))
            .collect(Collectors.toSet());
    var found = new HashMap<String, S3Parameters>();
    table.forEach((operation, own) -> found.put(operation, new S3Parameters(known, own)));
    LIKE.forEach((own, ofS3) -> found.put(own, Objects.requireNonNull(found.get(ofS3))));
    return Map.copyOf(found);
  }

  /** The names of an operation's query parameters. */
  static Iterable<String> queryOf(String operation) {
    return BY_OPERATION.getOrDefault(operation, WITHOUT_ROW).ownQuery;
  }

  /** Returns the call without the parameters of other operations; the same call if it has none. */
  public static S3Call narrow(String operation, S3Call call) {
    var parameters = BY_OPERATION.getOrDefault(operation, WITHOUT_ROW);
    var request = call.request();
    var headers = parameters.own(request.headers());
    var query = parameters.own(request.query());
    return headers.values().size() == request.headers().values().size()
            && query.parameters().size() == request.query().parameters().size()
        ? call
        : call.with(request.with(headers).with(query));
  }

  private Headers own(Headers headers) {
    for (var name : headers.values().keySet()) {
      if (isStray(name)) {
        var kept = new LinkedHashMap<>(headers.values());
        kept.keySet().removeIf(this::isStray);
        return new Headers(kept);
      }
    }
    return headers;
  }

  private boolean isStray(String header) {
    return strayHeaders.contains(header.startsWith(METADATA) ? METADATA : header);
  }

  private Query own(Query query) {
    return query.parameters().isEmpty()
        ? query
        : new Query(
            query.parameters().stream()
                .filter(parameter -> !strayQuery.contains(parameter.name()))
                .toList());
  }
}
