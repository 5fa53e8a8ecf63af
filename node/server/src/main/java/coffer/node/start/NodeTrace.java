package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.http.server.CompletedExchange;
import coffer.http.server.ExchangeListener;
import coffer.http.wire.S3Request;
import coffer.node.cluster.trace.AnsweredRequest;
import coffer.node.cluster.trace.LatencyReport;
import coffer.node.cluster.trace.TraceRoutes;
import coffer.node.cluster.trace.Tracer;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import java.util.Map;

/** The listener that gives requests a timeline while somebody traces, and hands them over. */
record NodeTrace(Tracer tracer) implements ExchangeListener {
  /** Longer names are refused, but still traced. */
  private static final int TEXT_CHARS_MAX = 1024;

  /** Adds the operations to the API, and returns the listener for the S3 port. */
  static NodeTrace addTo(AdminApi api, OpenedStore store) {
    var nodeId = store.data().nodeId();
    var tracer = new Tracer(nodeId, System::nanoTime);
    TraceRoutes.addTo(
        api,
        tracer,
        () ->
            LatencyReport.Node.of(
                nodeId,
                store.drives().times(),
                store.role() instanceof MemberRole member
                    ? member.peering().calls().times()
                    : Map.of()));
    return new NodeTrace(tracer);
  }

  @Override
  public RequestScope begin(S3Request request) {
    boolean timed = tracer.isOn() && !request.rawPath().startsWith("/-/");
    return new RequestScope(request.requestId(), timed ? new Timeline(System::nanoTime) : null);
  }

  @Override
  public boolean wantsEnd(S3Request request, int status) {
    return tracer.isOn();
  }

  @Override
  public void end(CompletedExchange exchange) {
    var timeline = exchange.scope().timeline();
    if (timeline == null) {
      return;
    }
    var request = exchange.request();
    tracer.answered(
        new AnsweredRequest(
            request.requestId(),
            exchange.start(),
            cut(
                request
                    .facts()
                    .operation()
                    .filter(name -> !name.equals("None"))
                    .orElse(request.method())),
            request.bucket().map(NodeTrace::cut),
            request.key().map(NodeTrace::cut),
            request.remoteAddress(),
            exchange.response().status(),
            request.facts().error(),
            request.contentLength().orElse(0),
            exchange.bytesSent(),
            exchange.total(),
            timeline));
  }

  private static String cut(String text) {
    return text.codePointCount(0, text.length()) <= TEXT_CHARS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, TEXT_CHARS_MAX));
  }
}
