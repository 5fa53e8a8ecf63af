package coffer.node.start.trace;

import coffer.stage.RequestScope;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.util.concurrent.atomic.AtomicInteger;

/** The scope of a request that has a span. */
final class TracedScope extends RequestScope {
  /** A large object has thousands of chunks. */
  private static final int CHILDREN_MAX = 64;

  private final Context context;
  private final AtomicInteger children;

  TracedScope(RequestScope request, Context context) {
    this(request, context, new AtomicInteger());
  }

  private TracedScope(RequestScope request, Context context, AtomicInteger children) {
    super(request.requestId(), request.timeline());
    this.context = context;
    this.children = children;
  }

  Context context() {
    return context;
  }

  Span span() {
    return Span.fromContext(context);
  }

  /** Whether another call may have a span of its own. */
  boolean takeChild() {
    return span().isRecording() && children.incrementAndGet() <= CHILDREN_MAX;
  }

  /** The scope of a part of the request. */
  TracedScope within(Span part) {
    return new TracedScope(this, context.with(part), children);
  }
}
