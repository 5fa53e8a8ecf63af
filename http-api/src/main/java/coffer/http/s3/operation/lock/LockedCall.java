package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.wire.Headers;
import coffer.store.lock.ObjectLock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The conversion of a lock in a request body to headers, which condition keys refer to. */
final class LockedCall {
  private LockedCall() {}

  /** Returns the call with the lock in its headers, in place of any that the client sent. */
  static S3Call of(S3Call call, ObjectLock lock) {
    var request = call.request();
    var headers = new LinkedHashMap<>(request.headers().values());
    headers.keySet().removeIf(name -> name.startsWith(ObjectLock.PREFIX));
    lock.in(Map.of()).forEach((name, value) -> headers.put(name, List.of(value)));
    return call.with(request.with(new Headers(headers)));
  }
}
