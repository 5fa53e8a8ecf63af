package coffer.http.sqs;

import coffer.http.iam.StsError;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.Fields;

/** One of the two forms of SQS on the wire. */
sealed interface Protocol permits JsonProtocol, QueryProtocol {
  /** What a request asks for. */
  record Asked(String operation, Parameters parameters) {}

  static Protocol of(S3Request request) {
    return request.headers().has(JsonProtocol.TARGET)
        ? new JsonProtocol(request)
        : new QueryProtocol(request);
  }

  /** Fails with {@link SqsException}. */
  Asked read(byte[] body);

  /**
   * @param result named as in the JSON protocol
   */
  S3Response answer(String operation, Fields result);

  /**
   * @param type the error's name in the JSON protocol
   */
  S3Response refusal(String type, StsError error);
}
