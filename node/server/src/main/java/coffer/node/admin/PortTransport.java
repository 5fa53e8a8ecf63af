package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.admin.AdminReader;
import coffer.admin.AdminRoute;
import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import java.util.Map;

/** The way through a node's S3 port, with signed requests. */
record PortTransport(SignedClient client) implements AdminTransport {
  @Override
  public AdminReader open(AdminRoute<?, ?> route, Map<String, String> query, byte[] body) {
    try {
      var answer =
          client.open(
              AdminRoute.SERVICE,
              route.method(),
              AdminRoute.PREFIX + route.path(),
              query,
              Map.of(),
              body);
      return LineReader.of(answer.body(), answer.connection(), client.endpoint().toString());
    } catch (RemoteFailure failed) {
      throw refusal(failed);
    }
  }

  private AdminException refusal(RemoteFailure failed) {
    var message = String.valueOf(failed.getMessage());
    if (failed.status() == 0) {
      return AdminException.unreachable(message);
    }

    if (failed.status() == 405 || (failed.status() == 404 && failed.code().isEmpty())) {
      return AdminException.notSupported(
          client.endpoint() + " has no admin API: it is not Coffer, or a proxy blocks that API");
    }
    var prefix = failed.code() + ": ";
    return new AdminException(
        failed.status(),
        failed.code(),
        message.startsWith(prefix) ? message.substring(prefix.length()) : message);
  }

  @Override
  public void close() {
    client.close();
  }
}
