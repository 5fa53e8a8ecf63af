package coffer.http.control;

import coffer.http.error.S3Exception;
import coffer.http.server.ErrorResponse;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.text.XmlWriter;
import java.util.TreeMap;

/** The documents of the S3 Control API, which have a namespace and errors of their own. */
final class ControlAnswer {
  private static final String NAMESPACE = "http://awss3control.amazonaws.com/doc/2018-08-20/";

  private ControlAnswer() {}

  /** Starts the result of an operation. */
  static XmlWriter result(String operation) {
    return XmlWriter.document(operation + "Result", NAMESPACE);
  }

  static S3Response refusal(S3Exception refused, S3Request request) {
    var message = refused.getMessage();
    var xml =
        XmlWriter.plainDocument("ErrorResponse")
            .open("Error")
            .text("Code", refused.error().code())
            .text("Message", message == null ? refused.error().message() : message);
    new TreeMap<>(refused.details()).forEach(xml::text);
    xml.close()
        .text("RequestId", request.requestId())
        .text("HostId", ErrorResponse.hostId(request.requestId()));
    return S3Response.xml(refused.error().status(), xml.bytes());
  }
}
