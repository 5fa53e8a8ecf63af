package coffer.http.server;

import coffer.http.wire.S3Request;
import coffer.stage.RequestScope;
import java.util.List;

/** A listener for all exchanges of a server, such as the access log. Its methods do not block. */
public interface ExchangeListener {

  /** Creates the scope in which a request is handled. */
  default RequestScope begin(S3Request request) {
    return new RequestScope(request.requestId());
  }

  /**
   * Whether to report the end of an exchange. Asked before the answer is sent; if false, {@link
   * #end} is not called.
   *
   * @param status of the answer
   */
  default boolean wantsEnd(S3Request request, int status) {
    return true;
  }

  /** Returns a listener for the ends that two others want; only the first begins requests. */
  static ExchangeListener both(ExchangeListener first, ExchangeListener second) {
    return new ExchangeListener() {
      @Override
      public RequestScope begin(S3Request request) {
        return first.begin(request);
      }

      @Override
      public boolean wantsEnd(S3Request request, int status) {
        return first.wantsEnd(request, status) || second.wantsEnd(request, status);
      }

      @Override
      public void end(CompletedExchange exchange) {
        for (var listener : List.of(first, second)) {
          if (listener.wantsEnd(exchange.request(), exchange.response().status())) {
            listener.end(exchange);
          }
        }
      }
    };
  }

  /** Called when the answer has been sent, or the client has gone. */
  void end(CompletedExchange exchange);
}
