package coffer.http.iam;

import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.IamException;
import coffer.iam.operation.Fields;
import coffer.policy.Principal;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The responses of STS and IAM: XML in the namespace of the service, or JSON for clients that
 * accept it, such as Kubernetes' aws-iam-authenticator.
 */
public final class StsAnswer {
  private static final String STS = "https://sts.amazonaws.com/doc/2011-06-15/";
  private static final String IAM = "https://iam.amazonaws.com/doc/2010-05-08/";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final S3Request request;
  private final String namespace;
  private final boolean json;

  /** The responses of STS. */
  public StsAnswer(S3Request request) {
    this(request, STS);
  }

  /** The responses of IAM. */
  public static StsAnswer ofIam(S3Request request) {
    return new StsAnswer(request, IAM);
  }

  private StsAnswer(S3Request request, String namespace) {
    this.request = request;
    this.namespace = namespace;
    this.json =
        request.headers().all("accept").stream()
            .anyMatch(types -> types.toLowerCase(Locale.ROOT).contains("application/json"));
  }

  /** The response of GetCallerIdentity. */
  public S3Response callerIdentity(Principal caller) {
    if (json) {
      var result = new LinkedHashMap<String, Object>();
      result.put("Account", caller.account());
      result.put("Arn", caller.arn());
      result.put("UserId", caller.principalId());
      var response = new LinkedHashMap<String, Object>();
      response.put("GetCallerIdentityResult", result);
      response.put("ResponseMetadata", Map.of("RequestId", request.requestId()));
      return json(200, Map.of("GetCallerIdentityResponse", response));
    }
    return xml(
        200,
        XmlWriter.document("GetCallerIdentityResponse", namespace)
            .open("GetCallerIdentityResult")
            .text("Arn", caller.arn())
            .text("UserId", caller.principalId())
            .text("Account", caller.account())
            .close()
            .open("ResponseMetadata")
            .text("RequestId", request.requestId())
            .bytes());
  }

  /** The response of any other operation. */
  public S3Response result(String action, Fields result) {
    if (json) {
      var response = new LinkedHashMap<String, Object>();
      response.put(action + "Result", ResultWriter.json(result));
      response.put("ResponseMetadata", Map.of("RequestId", request.requestId()));
      return json(200, Map.of(action + "Response", response));
    }
    var xml = XmlWriter.document(action + "Response", namespace).open(action + "Result");
    ResultWriter.write(result, xml);
    return xml(
        200, xml.close().open("ResponseMetadata").text("RequestId", request.requestId()).bytes());
  }

  /** The response to an error of the service. */
  public S3Response refusal(IamException refused) {
    var message = refused.getMessage() == null ? "" : refused.getMessage();
    return refusal(new StsError(refused.code().status(), refused.code().name(), message));
  }

  /** The response to an error specific to STS. */
  public S3Response refusal(StsException refused) {
    var message = refused.getMessage() == null ? "" : refused.getMessage();
    return refusal(new StsError(400, refused.code().name(), message));
  }

  /** The response to an invalid signature or body, with the error codes of STS. */
  public S3Response refusal(S3Exception refused) {
    return refusal(StsError.of(refused, request));
  }

  private S3Response refusal(StsError error) {
    if (json) {
      var fields = new LinkedHashMap<String, Object>();
      fields.put("Type", error.fault());
      fields.put("Code", error.code());
      fields.put("Message", error.message());
      var response = new LinkedHashMap<String, Object>();
      response.put("Error", fields);
      response.put("RequestId", request.requestId());
      return json(error.status(), response);
    }
    return xml(error.status(), error.xml(namespace, request.requestId()).bytes());
  }

  private static S3Response xml(int status, byte[] xml) {
    return new S3Response(status, Map.of("Content-Type", "text/xml"), new S3Response.Whole(xml));
  }

  private static S3Response json(int status, Map<String, Object> fields) {
    try {
      return new S3Response(
          status,
          Map.of("Content-Type", "application/json"),
          new S3Response.Whole(JSON.writeValueAsBytes(fields)));
    } catch (JacksonException impossible) {
      throw new IllegalStateException("strings are always JSON", impossible);
    }
  }
}
