package coffer.node.cli.login;

import coffer.http.iam.SignOnEndpoint;
import coffer.node.client.CaBundle;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.outbound.Call;
import coffer.outbound.OutboundClient;
import coffer.store.StoreException;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlElement;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** The unsigned calls of a sign-in. They block for a limited time, and fail with RemoteFailure. */
record SignOnServer(URI endpoint, Optional<SSLContext> trust) {
  private static final Duration TIME_MAX = Duration.ofSeconds(20);
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  static SignOnServer of(URI endpoint, Optional<CaBundle> authorities) {
    return new SignOnServer(endpoint, authorities.map(CaBundle::context));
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
    var headers =
        Map.of("Content-Type", "application/x-www-form-urlencoded", "User-Agent", "coffer login");
    var body = encoded(parameters).getBytes(StandardCharsets.UTF_8);
    var call = new Call(endpoint.resolve(path), headers, body, TIME_MAX);
    try {
      var answer = OutboundClient.await(OutboundClient.once(call, ANSWER_BYTES_MAX, trust));
      if (answer.status() != 200) {
        throw RemoteFailure.refused(answer.status(), answer.body());
      }
      return XmlElement.parse(answer.body(), action + "Response")
          .child(action + "Result")
          .orElseThrow(this::foreign);
    } catch (IOException failed) {
      throw RemoteFailure.unanswered(endpoint, failed);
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
}
