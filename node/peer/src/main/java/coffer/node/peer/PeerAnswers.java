package coffer.node.peer;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The responses of the peer server, as Netty messages. */
final class PeerAnswers {
  private static final int MESSAGE_BYTES_MAX = 1_024;
  private static final byte[] NO_BYTES = {};

  private PeerAnswers() {}

  static FullHttpResponse whole(byte[] body) {
    return of(HttpResponseStatus.OK, body);
  }

  /** The head of a chunked response. */
  static HttpResponse chunked() {
    var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    HttpUtil.setTransferEncodingChunked(head, true);
    return head;
  }

  /** For a call that was not carried out. */
  static FullHttpResponse refused(CallAdmission.Turned away) {
    var answer = of(away.status(), reason(away.message()));
    answer.headers().set(AnswerHead.REFUSED, "1");
    return answer;
  }

  /** The body of a refusal. */
  static byte[] reason(String message) {
    var text = message.getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(text, Math.min(text.length, MESSAGE_BYTES_MAX));
  }

  /** For a call that may or may not have been carried out. */
  static FullHttpResponse failed() {
    return of(HttpResponseStatus.INTERNAL_SERVER_ERROR, NO_BYTES);
  }

  private static FullHttpResponse of(HttpResponseStatus status, byte[] body) {
    var answer =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    answer.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
    return answer;
  }
}
