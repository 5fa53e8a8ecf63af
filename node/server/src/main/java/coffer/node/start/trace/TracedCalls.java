package coffer.node.start.trace;

import coffer.stage.RequestScope;
import coffer.stage.StageFailure;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a component, each with a span below that of the request. Only calls that return a
 * {@link CompletionStage} have one; what they return by another interface is traced likewise.
 */
final class TracedCalls implements InvocationHandler {
  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

  private final Object target;
  private final String name;
  private final Tracer tracer;
  private final Set<Class<?>> parts;

  /** The request that the component belongs to, for calls by threads that work for none. */
  private final @Nullable TracedScope owner;

  private TracedCalls(
      Object target, String name, Tracer tracer, Set<Class<?>> parts, @Nullable TracedScope owner) {
    this.target = target;
    this.name = name;
    this.tracer = tracer;
    this.parts = parts;
    this.owner = owner;
  }

  /**
   * @param name the first word of the spans' names
   * @param parts interfaces that the component's methods return, and that are traced too
   */
  static <T> T of(Class<T> type, T target, String name, Tracer tracer, Set<Class<?>> parts) {
    return type.cast(proxy(type, new TracedCalls(target, name, tracer, parts, null)));
  }

  private static Object proxy(Class<?> type, TracedCalls calls) {
    return Proxy.newProxyInstance(TracedCalls.class.getClassLoader(), new Class<?>[] {type}, calls);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    var parent = RequestScope.current() instanceof TracedScope current ? current : owner;
    if (parent == null) {
      return call(method, arguments);
    }
    var type = method.getReturnType();
    if (parts.contains(type)) {
      var part = call(method, arguments);
      return part == null ? null : proxy(type, new TracedCalls(part, name, tracer, parts, parent));
    }
    return CompletionStage.class.isAssignableFrom(type) && parent.takeChild()
        ? traced(parent, method, arguments)
        : call(method, arguments);
  }

  private @Nullable Object traced(TracedScope parent, Method method, Object @Nullable [] arguments)
      throws Throwable {
    var span =
        tracer.spanBuilder(name + "." + method.getName()).setParent(parent.context()).startSpan();
    var outcome = RequestScope.call(parent.within(span), () -> outcome(method, arguments));
    if (outcome.failure() != null) {
      end(span, outcome.failure());
      throw outcome.failure();
    }
    if (outcome.value() instanceof CompletionStage<?> stage) {
      stage.whenComplete((value, failure) -> end(span, failure));
      return RequestScope.keep(stage);
    }
    span.end();
    return outcome.value();
  }

  private record Outcome(@Nullable Object value, @Nullable Throwable failure) {}

  private Outcome outcome(Method method, Object @Nullable [] arguments) {
    try {
      return new Outcome(call(method, arguments), null);
    } catch (Throwable failure) {
      return new Outcome(null, failure);
    }
  }

  private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException failed) {
      throw failed.getCause();
    }
  }

  private static void end(Span span, @Nullable Throwable failure) {
    if (failure != null) {
      // Messages may name objects.
      span.setAttribute(ERROR, StageFailure.cause(failure).getClass().getSimpleName());
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }
}
