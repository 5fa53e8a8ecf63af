package coffer.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.http.Gateway;
import coffer.http.auth.sigv4.RequestSigner;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/**
 * A request of the root user that passes a node's gateway, for what {@code Objects} does not offer.
 * It returns the body of the answer, and fails if that is an error.
 */
record SignedCall(
    String service,
    String method,
    String path,
    String query,
    Map<String, String> headers,
    String body)
    implements ClientPort.Request<String> {

  static SignedCall configure(String bucket, String subresource, String xml) {
    return new SignedCall("s3", "PUT", "/" + bucket, subresource + "=", Map.of(), xml);
  }

  static SignedCall control(String method, String path, String xml) {
    var headers = Map.of("x-amz-account-id", Key.ACCOUNT);
    return new SignedCall("s3", method, "/v20180820/" + path, "", headers, xml);
  }

  static SignedCall form(String service, String form) {
    var headers = Map.of("content-type", "application/x-www-form-urlencoded");
    return new SignedCall(service, "POST", "/", "", headers, form);
  }

  @Override
  public String serve(SimulatedProcess node) throws IOException {
    var bytes = body.getBytes(UTF_8);
    var all = new HashMap<>(headers);
    all.put("host", "localhost");
    var signer =
        new RequestSigner(
            SimulatedNode.ROOT_KEY_ID,
            SimulatedNode.ROOT_SECRET,
            Optional.empty(),
            Key.REGION,
            service);
    var request =
        new S3Request(
            method,
            path,
            query,
            RawTarget.parseQuery(query),
            Headers.of(signer.sign(method, path, query, all, bytes, Instant.now())),
            Stream.of(path.split("/")).skip(1).findFirst(),
            Optional.empty(),
            OptionalLong.of(bytes.length),
            new Entity.Whole(ByteString.fromArrayUnsafe(bytes)),
            "127.0.0.1",
            true,
            "request");
    var response = Key.await(node.get(Gateway.class).handle(request));
    var text =
        response.content() instanceof S3Response.Whole(var whole) ? new String(whole, UTF_8) : "";
    if (response.status() >= 300) {
      throw new IOException(response.status() + " " + text);
    }
    return text;
  }
}
