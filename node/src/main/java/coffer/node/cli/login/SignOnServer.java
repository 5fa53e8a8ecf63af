package coffer.node.cli.login;

import coffer.http.iam.SignOnEndpoint;
import coffer.node.client.CaBundle;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.store.StoreException;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlElement;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** The unsigned calls of a sign-in. They block for a limited time, and fail with RemoteFailure. */
record SignOnServer(URI endpoint, HttpClient http) implements AutoCloseable {
  private static final int SECONDS_MAX = 20;
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  static SignOnServer of(URI endpoint, Optional<CaBundle> authorities) {
    var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    authorities.map(SignOnServer::tls).ifPresent(http::sslContext);
    return new SignOnServer(endpoint, http.build());
  }

  private static SSLContext tls(CaBundle bundle) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, bundle.trustManagers(), null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java has no TLS", impossible);
    }
  }

  XmlElement call(String action, Map<String, String> parameters) {
    return post(SignOnEndpoint.PATH + action, action, parameters);
  }

  RoleCredentials assume(Offer offer, Offer.Role role) {
    var action = "AssumeRoleWithWebIdentity";
    var form =
        Map.of(
            "Action", action,
            "Version", "2011-06-15",
            "RoleArn", role.arn(),
            "RoleSessionName", offer.sessionName(),
            "DurationSeconds", role.seconds(),
            "WebIdentityToken", offer.token());
    return RoleCredentials.of(post("/", action, form).child("Credentials").orElseThrow());
  }

  private XmlElement post(String path, String action, Map<String, String> parameters) {
    var request =
        HttpRequest.newBuilder(endpoint.resolve(path))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("User-Agent", "coffer login")
            .POST(BodyPublishers.ofString(encoded(parameters)))
            .build();
    try {
      var answer =
          http.sendAsync(
                  request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX))
              .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
              .join();
      if (answer.statusCode() != 200) {
        throw RemoteFailure.refused(answer.statusCode(), answer.body());
      }
      return XmlElement.parse(answer.body(), action + "Response")
          .child(action + "Result")
          .orElseThrow(this::foreign);
    } catch (CompletionException failed) {
      throw RemoteFailure.unanswered(
          endpoint,
          failed.getCause() instanceof IOException cause
              ? cause
              : new HttpTimeoutException("no answer in " + SECONDS_MAX + " s"));
    } catch (StoreException notXml) {
      throw foreign();
    }
  }

  private StartException foreign() {
    return new StartException(endpoint + " does not answer as Coffer does");
  }

  static String encoded(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(one -> one.getKey() + "=" + PercentCoding.encode(one.getValue(), false))
        .sorted()
        .collect(Collectors.joining("&"));
  }

  /** A member that a result must have. */
  static String text(XmlElement result, String name) {
    return result
        .childText(name)
        .map(SignOnServer::printable)
        .orElseThrow(() -> new StartException("the server's answer lacks " + name));
  }

  /** Text of others without what would steer a terminal. */
  static String printable(String text) {
    return text.replaceAll("\\p{Cc}", " ");
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
