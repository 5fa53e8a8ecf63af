package coffer.http.s3.routing;

import coffer.http.fakes.Samples;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A request that can be changed before and after it is signed.
 *
 * @param parts its headers, and its query parameters with a leading {@code ?}
 */
record Draft(String method, String path, Map<String, String> parts) {

  /** The shortest request for a route. */
  static Draft of(Route route) {
    var bucket = route.kinds() == Route.Kinds.DIRECTORY ? Samples.DIRECTORY : Samples.GENERAL;
    var path =
        switch (route.target()) {
          case SERVICE -> "/";
          case BUCKET -> "/" + bucket;
          case OBJECT -> "/" + bucket + "/key";
        };
    var plain = new Draft(route.method(), path, Map.of("host", "127.0.0.1"));
    var named = route.subresource().isEmpty() ? plain : plain.with("?" + route.subresource(), "");
    if (route.method().equals("PUT") && route.subresource().equals("uploadId")) {
      named = named.with("?partNumber", "2");
    }
    return switch (route.variant()) {
      case PLAIN -> named;
      case COPY -> named.with("x-amz-copy-source", "2");
      case VERSION_2 -> named.with("?list-type", "2");
      case ONE -> named.with("?id", "2");
      case S3_EXPRESS -> named.with("host", "s3express-control.example.org");
    };
  }

  Draft with(String name, String value) {
    return with(Map.of(name, value));
  }

  Draft with(Map<String, String> more) {
    var all = new TreeMap<>(parts);
    all.putAll(more);
    return new Draft(method, path, all);
  }

  Draft without(String name) {
    var rest = new TreeMap<>(parts);
    rest.remove(name);
    return new Draft(method, path, rest);
  }

  Map<String, String> headers(Predicate<String> wanted) {
    var headers = new TreeMap<>(parts);
    headers.keySet().removeIf(name -> name.startsWith("?") || !wanted.test(name));
    return headers;
  }

  /** Sorted by name. */
  Query query() {
    return new Query(
        new TreeMap<>(parts)
            .entrySet().stream()
                .filter(part -> part.getKey().startsWith("?"))
                .map(part -> new Query.Parameter(part.getKey().substring(1), part.getValue()))
                .toList());
  }

  S3Request request() {
    return Samples.request(method, path, Map.of())
        .with(query())
        .with(Headers.of(headers(name -> true)));
  }
}
