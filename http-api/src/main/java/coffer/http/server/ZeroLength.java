package coffer.http.server;

import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.headers.CustomHeader;
import org.jspecify.annotations.NullMarked;

/**
 * The header {@code Content-Length: 0}. Pekko HTTP leaves it out of answers to HEAD, and drops a
 * raw header of that name, but clients take the size of an empty object from it.
 */
@NullMarked
final class ZeroLength extends CustomHeader {
  private ZeroLength() {}

  static HttpResponse addedTo(HttpResponse response, HttpRequest request) {
    return request.method().equals(HttpMethods.HEAD)
            && response.status().allowsEntity()
            && response.entity().getContentLengthOption().equals(OptionalLong.of(0))
        ? response.addHeader(new ZeroLength())
        : response;
  }

  @Override
  public String name() {
    return "Content-Length";
  }

  @Override
  public String value() {
    return "0";
  }

  @Override
  public boolean renderInRequests() {
    return false;
  }

  @Override
  public boolean renderInResponses() {
    return true;
  }
}
