package coffer.http.server;

import coffer.http.wire.Headers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hops in {@code X-Forwarded-For} and {@code X-Forwarded-Proto}, or in {@code Forwarded} (RFC
 * 7239). The two forms are never mixed, and the first excludes the second: most proxies write the
 * first, and pass on a client's own {@code Forwarded} untouched.
 */
final class ForwardingHeaders {
  private static final String PROTO = "proto=";

  /** Headers that only a proxy adds. */
  private static final List<String> TRACES =
      List.of(
          "x-forwarded-for",
          "x-forwarded-proto",
          "forwarded",
          "via",
          "x-real-ip",
          "x-forwarded-host",
          "x-forwarded-port",
          "x-forwarded-server",
          "x-forwarded-tls-version");

  private ForwardingHeaders() {}

  /** Whether the request says that it has passed a proxy. */
  static boolean arePresent(Headers headers) {
    for (var name : TRACES) {
      if (headers.has(name)) {
        return true;
      }
    }
    return false;
  }

  /** For each protocol that the headers name, in either form, whether it is HTTPS. */
  static List<Boolean> protocols(Headers headers) {
    return Stream.concat(
            elements(headers, "x-forwarded-proto").stream().map(ForwardingHeaders::isHttps),
            elements(headers, "forwarded").stream()
                .flatMap(element -> lastFirst(element, ';').stream())
                .filter(pair -> pair.regionMatches(true, 0, PROTO, 0, PROTO.length()))
                .map(pair -> isHttps(unquoted(pair.substring(PROTO.length())))))
        .toList();
  }

  /** Lazy, since a client can put thousands of hops before those that count. */
  static Iterator<Hop> nearestFirst(Headers headers) {
    var addresses = elements(headers, "x-forwarded-for");
    var protocols = elements(headers, "x-forwarded-proto");
    if (addresses.isEmpty() && protocols.isEmpty()) {
      return elements(headers, "forwarded").stream().map(ForwardingHeaders::hop).iterator();
    }
    return IntStream.range(0, Math.max(1, addresses.size()))
        .mapToObj(back -> hop(addresses, protocols, back))
        .iterator();
  }

  /**
   * Some proxies append their protocol and others pass it on, so that it is not known which one
   * belongs to a hop: all that may must be HTTPS.
   */
  private static Hop hop(List<String> addresses, List<String> protocols, int back) {
    return new Hop(
        addresses.isEmpty() ? Optional.empty() : Optional.of(Hop.addressOf(addresses.get(back))),
        protocols.isEmpty()
            ? Optional.empty()
            : Optional.of(
                protocols.stream().limit(back + 1L).allMatch(ForwardingHeaders::isHttps)));
  }

  private static Hop hop(String element) {
    var pairs = new HashMap<String, String>();
    for (var pair : lastFirst(element, ';')) {
      if (pair.isEmpty()) {
        continue;
      }
      int equals = pair.indexOf('=');
      var name = pair.substring(0, Math.max(0, equals)).toLowerCase(Locale.ROOT);
      if (!name.matches("[\\w-]+")
          || pairs.put(name, unquoted(pair.substring(equals + 1))) != null) {
        return Hop.UNREADABLE;
      }
    }
    return pairs.isEmpty()
        ? Hop.UNREADABLE
        : new Hop(
            Optional.ofNullable(pairs.get("for")).map(Hop::addressOf),
            Optional.ofNullable(pairs.get("proto")).map(ForwardingHeaders::isHttps));
  }

  private static boolean isHttps(String protocol) {
    return protocol.equalsIgnoreCase("https");
  }

  private static String unquoted(String value) {
    return value.length() > 1 && value.startsWith("\"") && value.endsWith("\"")
        ? value.substring(1, value.length() - 1)
        : value;
  }

  /** The elements of all lines of a header, the last one first. */
  private static List<String> elements(Headers headers, String name) {
    var elements = new ArrayList<String>();
    for (var line : headers.all(name).reversed()) {
      elements.addAll(lastFirst(line, ','));
    }
    return elements;
  }

  /**
   * Splits outside quotes, from the end: read from the start, a quote that the client has left open
   * would swallow what the proxies have appended.
   */
  private static List<String> lastFirst(String text, char separator) {
    var parts = new ArrayList<String>();
    boolean quoted = false;
    int end = text.length();
    for (int at = end - 1; at >= 0; at--) {
      char c = text.charAt(at);
      if (c == '"' && !(quoted && at > 0 && text.charAt(at - 1) == '\\')) {
        quoted = !quoted;
      } else if (c == separator && !quoted) {
        parts.add(text.substring(at + 1, end).strip());
        end = at;
      }
    }
    parts.add(text.substring(0, end).strip());
    return parts;
  }
}
