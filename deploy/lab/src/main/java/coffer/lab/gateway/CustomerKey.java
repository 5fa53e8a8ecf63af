package coffer.lab.gateway;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The SSE-C key of a request, without which the lab could not read its object. It stays in memory.
 *
 * @param headers that name the key; none if the request has no key
 */
public record CustomerKey(Map<String, String> headers) {
  public static final CustomerKey NONE = new CustomerKey(Map.of());

  private static final String PREFIX = "x-amz-server-side-encryption-customer-";

  static CustomerKey of(MessageHead request) {
    if (request.header(PREFIX + "key").isEmpty()) {
      return NONE;
    }
    var headers = new HashMap<String, String>();
    for (var name : List.of(PREFIX + "algorithm", PREFIX + "key", PREFIX + "key-md5")) {
      request.header(name).ifPresent(value -> headers.put(name, value));
    }
    return new CustomerKey(Map.copyOf(headers));
  }

  @Override
  public String toString() {
    return headers.isEmpty() ? "no key" : "a customer's key";
  }
}
