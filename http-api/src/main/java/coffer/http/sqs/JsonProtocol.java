package coffer.http.sqs;

import coffer.http.iam.StsError;
import coffer.http.wire.JsonBodies;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.Fields;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * AWS JSON 1.0, which SDKs use since 2023. Errors also carry their code of the query protocol.
 *
 * @see <a href="https://smithy.io/2.0/aws/protocols/aws-json-1_0-protocol.html">Smithy: AWS JSON
 *     1.0 protocol</a>
 */
record JsonProtocol(S3Request request) implements Protocol {
  static final String TARGET = "x-amz-target";
  static final String TARGET_PREFIX = "AmazonSQS.";

  private static final JsonMapper JSON =
      JsonMapper.builder(JsonBodies.limited())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  @Override
  public Asked read(byte[] body) {
    var target = request.headers().first(TARGET).orElseThrow();
    try {
      var members = body.length == 0 ? JSON.createObjectNode() : JSON.readTree(body);
      if (members.isObject()) {
        return new Asked(target.substring(target.indexOf('.') + 1), new Parameters(members));
      }
    } catch (IOException malformed) {
      throw new SqsException(SqsError.SerializationException, JsonBodies.problem(malformed));
    }
    throw new SqsException(SqsError.SerializationException, "The request is not a JSON object.");
  }

  @Override
  public S3Response answer(String operation, Fields result) {
    return response(200, plain(result));
  }

  private static Object plain(Object value) {
    return switch (value) {
      case Fields structure -> {
        var members = new LinkedHashMap<String, Object>();
        structure.values().forEach((name, member) -> members.put(name, plain(member)));
        yield members;
      }
      case List<?> list -> list.stream().map(JsonProtocol::plain).toList();
      default -> value;
    };
  }

  @Override
  public S3Response refusal(String type, StsError error) {
    var members =
        new Fields().with("__type", "com.amazonaws.sqs#" + type).with("message", error.message());
    return response(error.status(), members.values())
        .with("x-amzn-query-error", error.code() + ";" + error.fault());
  }

  private static S3Response response(int status, Object members) {
    try {
      return new S3Response(
          status,
          Map.of("Content-Type", "application/x-amz-json-1.0"),
          new S3Response.Whole(JSON.writeValueAsBytes(members)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
