package coffer.bench.wire;

import coffer.bench.wire.SignedRequests.Request;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;

/**
 * An S3 client with one connection, which uses sessions for directory buckets. Methods fail with
 * IOException for error responses, and if a read does not return the written data. Not thread-safe.
 */
public final class Client implements AutoCloseable {
  private static final String UNSIGNED = "UNSIGNED-PAYLOAD";

  /** Sessions of AWS expire after five minutes. */
  private static final long SESSION_NANOS = 240L * 1_000_000_000L;

  private final Target target;
  private final Endpoint endpoint;
  private final String bucket;
  private final boolean directory;
  private final Connection connection;
  private final SignedRequests longTerm;
  private SignedRequests requests;
  private long sessionSince;
  private Body part = Body.EMPTY;

  /**
   * @param number of the connection, which selects one of the target's endpoints
   */
  public Client(Target target, int number, SSLSocketFactory tls) {
    this.target = target;
    this.endpoint = target.endpoints().get(number % target.endpoints().size());
    this.bucket = target.bucketAt(endpoint);
    this.directory = Target.isDirectory(bucket);
    this.connection = new Connection(endpoint, tls);
    this.longTerm = signer(target.credentials().forService(directory ? "s3express" : "s3"));
    this.requests = longTerm;
    this.sessionSince = System.nanoTime() - SESSION_NANOS;
  }

  private SignedRequests signer(Credentials credentials) {
    return new SignedRequests(
        credentials, endpoint.authority(), target.region(), Clock.systemUTC());
  }

  /** Makes this a slow client from its next request on, which opens a new connection. */
  public void throttle(Throttle throttle) {
    connection.throttle(throttle);
  }

  /** Fixes the socket's send buffer from the next request on. Linux doubles the size. */
  public void limitSendBuffer(int bytes) {
    connection.limitSendBuffer(bytes);
  }

  /** Opens the connection, and a session for a directory bucket, in advance. */
  public void connect() throws IOException {
    if (directory) {
      createSession();
    } else {
      connection.connect();
    }
  }

  /** Creates the bucket if it does not exist. */
  public void createBucket() throws IOException {
    var zone = bucket.replaceAll("^.*--(.*)--x-s3$", "$1");
    var xml =
        directory
            ? "<CreateBucketConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                + "<Location><Type>AvailabilityZone</Type><Name>"
                + zone
                + "</Name></Location><Bucket><DataRedundancy>SingleAvailabilityZone"
                + "</DataRedundancy><Type>Directory</Type></Bucket></CreateBucketConfiguration>"
            : "";
    var answer = configure("", xml);
    if (answer.status() >= 300 && answer.status() != 409) {
      throw new IOException("CreateBucket: " + answer.error());
    }
    if (directory && target.encryption() instanceof Encryption.Kms(var keyId)) {
      encryptByDefault(keyId);
    }
  }

  /** Sets the default encryption, since directory buckets accept only its key for SSE-KMS. */
  private void encryptByDefault(String keyId) throws IOException {
    var answer =
        configure(
            "encryption=",
            "<ServerSideEncryptionConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                + "<Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>aws:kms</SSEAlgorithm>"
                + "<KMSMasterKeyID>"
                + keyId
                + "</KMSMasterKeyID></ApplyServerSideEncryptionByDefault>"
                + "<BucketKeyEnabled>true</BucketKeyEnabled></Rule>"
                + "</ServerSideEncryptionConfiguration>");
    if (answer.status() >= 300) {
      throw new IOException("PutBucketEncryption: " + answer.error());
    }
  }

  private Connection.Response configure(String query, String xml) throws IOException {
    var body = Body.of(xml.getBytes(StandardCharsets.UTF_8));
    var path = "/" + bucket;
    var head =
        longTerm.head(
            new Request("PUT", path, query, checksum(body), body.length(), body.sha256Hex()));
    return connection.exchange(head, body, false, new ContentSink.Text());
  }

  /** Calls IAM with encoded parameters, and returns the text of its response. */
  public String iam(String form) throws IOException {
    var type = Map.of("content-type", "application/x-www-form-urlencoded");
    return callService("iam", "POST", "/", type, form + "&Version=2010-05-08");
  }

  /** Calls S3 Control with a path after its version, and returns the text of its response. */
  public String control(String account, String method, String path, String xml) throws IOException {
    return callService(
        "s3", method, "/v20180820/" + path, Map.of("x-amz-account-id", account), xml);
  }

  /** Creates a KMS key, and returns its ARN. */
  public String createKey() throws IOException {
    var headers =
        Map.of(
            "content-type", "application/x-amz-json-1.1", "x-amz-target", "TrentService.CreateKey");
    return callService("kms", "POST", "/", headers, "{}")
        .replaceFirst("(?s).*\"(arn:aws:kms:[^\"]+)\".*", "$1");
  }

  private String callService(
      String service, String method, String path, Map<String, String> headers, String content)
      throws IOException {
    var body = Body.of(content.getBytes(StandardCharsets.UTF_8));
    var head =
        signer(target.credentials().forService(service))
            .head(new Request(method, path, "", headers, body.length(), body.sha256Hex()));
    var text = new ContentSink.Text();
    var answer = connection.exchange(head, body, false, text);
    if (answer.status() >= 300) {
      throw new IOException(content + ": " + answer.error());
    }
    return text.toString();
  }

  /** Creates a session for all further requests. */
  public void createSession() throws IOException {
    var headers = target.encryption().whenWriting();
    var request = new Request("GET", "/" + bucket, "session=", headers, 0, Body.EMPTY.sha256Hex());
    var xml = new ContentSink.Text();
    var answer = connection.exchange(longTerm.head(request), Body.EMPTY, false, xml);
    if (answer.status() >= 300) {
      throw new IOException("CreateSession: " + answer.error());
    }
    var text = xml.toString();
    requests =
        signer(
            new Credentials(
                element(text, "AccessKeyId"),
                element(text, "SecretAccessKey"),
                "s3express",
                Map.of("x-amz-s3session-token", element(text, "SessionToken"))));
    sessionSince = System.nanoTime();
  }

  /** Writes an object with one request. */
  public void put(String key, Body body) throws IOException {
    call("PUT", key, "", whenWriting(), body, new ContentSink.Text());
  }

  /** Appends to an object of a directory bucket, with a checksum as the SDKs send one. */
  public void append(String key, long offset, Body body) throws IOException {
    var headers = new HashMap<>(checksum(body));
    headers.put("x-amz-write-offset-bytes", Long.toString(offset));
    call("PUT", key, "", headers, body, new ContentSink.Text());
  }

  /** Copies an object within the bucket. */
  public void copy(String source, String key) throws IOException {
    var text = new ContentSink.Text();
    call("PUT", key, "", Map.of("x-amz-copy-source", bucket + "/" + source), Body.EMPTY, text);
    if (text.toString().contains("<Error>")) {
      throw new IOException("CopyObject " + key + ": " + text);
    }
  }

  /** Reads and verifies an object. */
  public void get(String key, Body expected) throws IOException {
    var read = new ContentSink.Compared();
    call("GET", key, "", target.encryption().whenUsing(), Body.EMPTY, read);
    read.require(expected, 0, expected.length());
  }

  /**
   * Reads and verifies a range of an object.
   *
   * @param from offset of the first byte
   * @param count number of bytes
   */
  public void getRange(String key, Body expected, long from, long count) throws IOException {
    var headers = new HashMap<>(target.encryption().whenUsing());
    headers.put("range", "bytes=" + from + "-" + (from + count - 1));
    var read = new ContentSink.Compared();
    call("GET", key, "", headers, Body.EMPTY, read);
    read.require(expected, from, count);
  }

  /** Begins a download, and closes the connection at its first bytes. */
  public void abandonGet(String key) throws IOException {
    try {
      call(
          "GET",
          key,
          "",
          target.encryption().whenUsing(),
          Body.EMPTY,
          new ContentSink.Cancelling());
    } catch (CancellationException begun) {
      close();
    }
  }

  /** Requests the headers of an object. */
  public void head(String key) throws IOException {
    call("HEAD", key, "", target.encryption().whenUsing(), Body.EMPTY, new ContentSink.Text());
  }

  /** Deletes an object. */
  public void delete(String key) throws IOException {
    call("DELETE", key, "", Map.of(), Body.EMPTY, new ContentSink.Text());
  }

  /**
   * Requests a page of ListObjectsV2.
   *
   * @param continuation token from the previous page; empty for the first page
   * @return the token for the next page; empty after the last page
   */
  public Optional<String> list(String prefix, int keysMax, Optional<String> continuation)
      throws IOException {
    var query =
        continuation.map(token -> "continuation-token=" + encode(token) + "&").orElse("")
            + "list-type=2&max-keys="
            + keysMax
            + "&prefix="
            + encode(prefix);
    var xml = new ContentSink.Text();
    call("GET", "", query, Map.of(), Body.EMPTY, xml);
    return find(xml.toString(), "NextContinuationToken");
  }

  /**
   * Sends any other request, and returns the text of its response.
   *
   * @param key empty for a request about the bucket
   * @param query its encoded parameters, in any order
   * @param xml its body
   */
  public String request(String method, String key, String query, String xml) throws IOException {
    var body = Body.of(xml.getBytes(StandardCharsets.UTF_8));
    var text = new ContentSink.Text();
    var sorted = Arrays.stream(query.split("&", -1)).sorted().collect(Collectors.joining("&"));
    call(method, key, sorted, checksum(body), body, text);
    return text.toString();
  }

  private static Map<String, String> checksum(Body body) {
    var crc = ByteBuffer.allocate(4).putInt((int) body.crc32c(0, body.length())).array();
    return body.length() == 0
        ? Map.of()
        : Map.of("x-amz-checksum-crc32c", Base64.getEncoder().encodeToString(crc));
  }

  /** Writes an object with a multipart upload, in sequential parts; the last one may be smaller. */
  public void putInParts(String key, Body whole, int partBytes) throws IOException {
    var begun = new ContentSink.Text();
    call("POST", key, "uploads=", whenWriting(), Body.EMPTY, begun);
    var upload = "uploadId=" + encode(element(begun.toString(), "UploadId"));
    var list = new StringBuilder("<CompleteMultipartUpload>");
    long partLength = Math.min(partBytes, whole.length());
    if (part.length() != partLength) {
      part = Body.ofLength(partLength); // kept, for its digest
    }
    long left = whole.length();
    for (int number = 1; left > 0; number++) {
      var body = left >= part.length() ? part : Body.ofLength(left);
      if (!whole.dependsOnlyOnLength()) {
        body = whole.range(whole.length() - left, body.length());
      }
      var query = "partNumber=" + number + "&" + upload;
      var answer =
          call("PUT", key, query, target.encryption().whenUsing(), body, new ContentSink.Text());
      list.append("<Part><PartNumber>").append(number).append("</PartNumber><ETag>");
      list.append(answer.etag().replace("\"", "")).append("</ETag></Part>");
      left -= body.length();
    }
    var xml = list.append("</CompleteMultipartUpload>").toString();
    var completed = new ContentSink.Text();
    var body = Body.of(xml.getBytes(StandardCharsets.UTF_8));
    call("POST", key, upload, target.encryption().whenUsing(), body, completed);
    if (completed.toString().contains("<Error>")) {
      throw new IOException("CompleteMultipartUpload " + key + ": " + completed);
    }
  }

  /**
   * Returns the encryption headers for writes. Directory buckets get them with the session, and
   * reject contradictory ones.
   */
  private Map<String, String> whenWriting() {
    return directory ? Map.of() : target.encryption().whenWriting();
  }

  private Connection.Response call(
      String method,
      String key,
      String query,
      Map<String, String> headers,
      Body body,
      ContentSink content)
      throws IOException {
    if (directory && System.nanoTime() - sessionSince >= SESSION_NANOS) {
      createSession();
    }
    var hash = target.signBodies() || body.length() == 0 ? body.sha256Hex() : UNSIGNED;
    var path = "/" + bucket + (key.isEmpty() ? "" : "/" + key);
    var head = requests.head(new Request(method, path, query, headers, body.length(), hash));
    var answer = connection.exchange(head, body, method.equals("HEAD"), content);
    if (answer.status() >= 300) {
      throw new ErrorResponseException(method + " " + path, answer);
    }
    return answer;
  }

  /** Encodes text for a query. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }

  private static String element(String xml, String name) throws IOException {
    return find(xml, name).orElseThrow(() -> new IOException("no " + name + " in " + xml));
  }

  /**
   * Finds the text of an element without markup; unescapes XML entities, which tokens may contain.
   */
  public static Optional<String> find(String xml, String name) {
    int from = xml.indexOf("<" + name + ">") + name.length() + 2;
    int to = xml.indexOf("</" + name + ">");
    return to >= from && from > name.length() + 1
        ? Optional.of(xml.substring(from, to).replace("&amp;", "&"))
        : Optional.empty();
  }

  @Override
  public void close() {
    connection.close();
  }
}
