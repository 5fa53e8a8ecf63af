package coffer.http.s3.routing;

import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.routing.Route.Kinds;
import coffer.http.s3.routing.Route.Recording;
import coffer.http.s3.routing.Route.Target;
import coffer.http.s3.routing.Route.Variant;
import java.util.List;
import java.util.function.Function;

/** A group of routes with common properties. */
record RouteSection(List<Route> routes, Target target, Kinds kinds, Recording recording) {

  /**
   * @param request method, subresource and variant, for example {@code PUT ?uploadId
   *     x-amz-copy-source}; see {@link Route.Variant}
   */
  void add(String operation, String request, String actions, S3Operation handler) {
    var words = request.split(" ");
    boolean named = words.length > 1 && words[1].startsWith("?");
    int variant = named ? 2 : 1;
    routes.add(
        new Route(
            operation,
            words[0],
            target,
            named ? words[1].substring(1) : "",
            Variant.of(words.length > variant ? words[variant] : ""),
            kinds,
            actions,
            recording,
            handler));
  }

  /** Adds a route whose handler requires the given action. */
  void addWithAction(
      String operation, String request, String action, Function<String, S3Operation> handler) {
    add(operation, request, action, handler.apply(action));
  }

  /** Adds a route for an operation that Coffer does not support. */
  static void addUnsupported(List<Route> routes, Target target, String operation, String request) {
    int mark = request.indexOf('?');
    var feature = mark < 0 ? operation : Features.of(request.substring(mark + 1)).orElseThrow();
    new RouteSection(routes, target, Kinds.ALL, Recording.NONE)
        .add(operation, request, "", new Unsupported(feature));
  }
}
