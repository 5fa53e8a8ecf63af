package coffer.http.auth.sigv4;

import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.RawTarget;
import coffer.store.text.PercentCoding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The canonical request of SigV4, with S3's rules: the path is encoded once and never normalized.
 * See the AWS page "Create a signed AWS API request".
 */
public final class CanonicalRequest {
  private CanonicalRequest() {}

  /**
   * @param path the result of {@link #path}
   * @param query the result of {@link #query}
   * @param signedHeaders in the order given by the client
   */
  static String of(
      String method,
      String path,
      String query,
      Headers headers,
      List<String> signedHeaders,
      String payloadHash) {
    var text = new StringBuilder(512);
    text.append(method).append('\n').append(path).append('\n').append(query).append('\n');
    for (var name : signedHeaders) {
      text.append(name).append(':').append(joined(headers.all(name))).append('\n');
    }
    return text.append('\n')
        .append(String.join(";", signedHeaders))
        .append('\n')
        .append(payloadHash)
        .toString();
  }

  /** Returns the text whose HMAC is the signature of a canonical request. */
  static String toSign(String date, String scope, String canonical) {
    return HeaderAuth.ALGORITHM + "\n" + date + "\n" + scope + "\n" + Crypto.sha256Hex(canonical);
  }

  /** Decodes the path once and encodes it again by S3's rules, which keep {@code /}. */
  static String path(String rawPath) {
    return PercentCoding.encode(RawTarget.decode(rawPath, false), true);
  }

  /** Encodes and sorts the query parameters, without {@code X-Amz-Signature}. */
  static String query(Query query) {
    return query(query, true);
  }

  /**
   * The queries that a client may have signed, the standard one first. minio-go does not sort the
   * values of a repeated name, which it sends only to listen to events.
   */
  static List<String> queries(Query query) {
    return query.has("events") ? List.of(query(query), query(query, false)) : List.of(query(query));
  }

  private static String query(Query query, boolean sortsValues) {
    record Encoded(String name, String value) implements Comparable<Encoded> {
      @Override
      public int compareTo(Encoded other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : value.compareTo(other.value);
      }
    }
    var encoded = new ArrayList<Encoded>();
    for (var parameter : query.parameters()) {
      if (!parameter.name().equalsIgnoreCase("X-Amz-Signature")) {
        encoded.add(
            new Encoded(
                PercentCoding.encode(parameter.name(), false),
                PercentCoding.encode(parameter.value(), false)));
      }
    }
    encoded.sort(sortsValues ? Comparator.naturalOrder() : Comparator.comparing(Encoded::name));
    var text = new StringBuilder();
    for (var each : encoded) {
      text.append(text.isEmpty() ? "" : "&").append(each.name()).append('=').append(each.value());
    }
    return text.toString();
  }

  /** Returns the canonical form of the values of one header. */
  private static String joined(List<String> values) {
    return values.size() == 1
        ? trimmed(values.getFirst())
        : String.join(",", values.stream().map(CanonicalRequest::trimmed).toList());
  }

  /** Removes leading and trailing white space and replaces sequences of spaces by a single one. */
  private static String trimmed(String value) {
    var text = value.strip();
    return text.contains("  ") ? text.replaceAll(" +", " ") : text;
  }
}
