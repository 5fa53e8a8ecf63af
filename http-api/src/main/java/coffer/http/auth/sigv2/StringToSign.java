package coffer.http.auth.sigv2;

import coffer.http.wire.Addressing;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.store.text.PercentCoding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The text that signature version 2 signs: method, Content-MD5, Content-Type, date, {@code x-amz-*}
 * headers, path and subresource. Neither the host, the body nor other parameters are signed.
 */
final class StringToSign {
  /** The subresources of S3, and the parameters that select a version or a part. */
  private static final Set<String> SIGNED =
      Set.of(
          "abac",
          "accelerate",
          "acl",
          "analytics",
          "attributes",
          "cors",
          "delete",
          "encryption",
          "intelligent-tiering",
          "inventory",
          "legal-hold",
          "lifecycle",
          "location",
          "logging",
          "metadataConfiguration",
          "metadataInventoryTable",
          "metadataJournalTable",
          "metadataTable",
          "metrics",
          "notification",
          "object-lock",
          "ownershipControls",
          "partNumber",
          "policy",
          "policyStatus",
          "publicAccessBlock",
          "renameObject",
          "replication",
          "requestPayment",
          "restore",
          "retention",
          "select",
          "select-type",
          "tagging",
          "torrent",
          "uploadId",
          "uploads",
          "versionId",
          "versioning",
          "versions",
          "website");

  private static final String OVERRIDE = "response-";

  private StringToSign() {}

  /**
   * Returns the texts that a client may have signed for a request.
   *
   * @param date the date of the request, or the expiry of a presigned URL
   */
  static List<String> candidates(S3Request request, String date) {
    var headers = request.headers();
    var start =
        request.method()
            + "\n"
            + headers.first("content-md5").orElse("").strip()
            + "\n"
            + headers.first("content-type").orElse("").strip()
            + "\n"
            + date
            + "\n"
            + amzHeaders(headers);
    var query = subresources(request.query());
    return paths(request).stream().map(path -> start + path + query).toList();
  }

  /** Whether the signature covers a query parameter. */
  static boolean covers(String name) {
    return SIGNED.contains(name) || name.startsWith(OVERRIDE);
  }

  /**
   * Whether a parameter is signed like two. Names and values are signed without their encoding, so
   * the holder of a link could remove a parameter by making it a part of the one before it.
   */
  static boolean hidesAnother(Query.Parameter parameter) {
    var name = parameter.name();
    if (!covers(name)) {
      return false;
    }
    return name.contains("&")
        || name.contains("=")
        || Stream.of(parameter.value().split("&", -1))
            .skip(1)
            .anyMatch(rest -> covers(rest.split("=", -1)[0]));
  }

  private static String amzHeaders(Headers headers) {
    var sorted = new TreeMap<String, List<String>>();
    headers
        .values()
        .forEach(
            (name, values) -> {
              if (name.startsWith("x-amz-")) {
                sorted.put(name, values);
              }
            });
    var text = new StringBuilder();
    sorted.forEach(
        (name, values) -> {
          text.append(name).append(':');
          for (int at = 0; at < values.size(); at++) {
            text.append(at == 0 ? "" : ",").append(values.get(at).strip());
          }
          text.append('\n');
        });
    return text.toString();
  }

  /**
   * The path with the bucket, as sent and as S3 encodes it. Many clients sign the path of a bucket
   * with a slash that they do not send.
   */
  private static Set<String> paths(S3Request request) {
    var sent = bucketOfHost(request).map(bucket -> "/" + bucket).orElse("") + request.rawPath();
    var paths = new LinkedHashSet<String>(4);
    paths.add(sent);
    paths.add(PercentCoding.encode(RawTarget.decode(sent, false), true));
    if (request.key().isEmpty() && !sent.endsWith("/")) {
      paths.add(sent + "/");
    }
    return paths;
  }

  /** The bucket of a virtual-host request, which is not in its path. */
  private static Optional<String> bucketOfHost(S3Request request) {
    if (request.bucket().isEmpty()) {
      return Optional.empty();
    }
    var path = request.rawPath();
    if (path.length() > 1 && path.charAt(1) != '/') {
      var byPath = Addressing.resolve(Optional.empty(), path, List.of());
      if (byPath.bucket().equals(request.bucket()) && byPath.key().equals(request.key())) {
        return Optional.empty();
      }
    }
    return request.bucket();
  }

  private static String subresources(Query query) {
    var signed = new TreeMap<String, List<String>>();
    for (var parameter : query.parameters()) {
      var name = parameter.name();
      if (covers(name)) {
        signed.computeIfAbsent(name, first -> new ArrayList<>()).add(parameter.value());
      }
    }
    var text = new StringBuilder();
    signed.forEach(
        (name, values) -> {
          for (var value : values) {
            text.append(text.isEmpty() ? '?' : '&').append(name);
            if (!value.isEmpty()) {
              text.append('=').append(value);
            }
          }
        });
    return text.toString();
  }
}
