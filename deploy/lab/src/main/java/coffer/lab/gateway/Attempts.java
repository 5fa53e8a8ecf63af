package coffer.lab.gateway;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The attempts of requests. AWS SDKs send an invocation id and the number of the attempt. For other
 * clients, a request that repeats a failed one within a minute is taken for its retry.
 */
final class Attempts {
  private static final String INVOCATION_ID = "amz-sdk-invocation-id";
  private static final int REMEMBERED = 10_000;
  private static final Duration RETRY_WITHIN = Duration.ofMinutes(1);

  /**
   * @param max the client's limit; 0 if unknown
   */
  record Attempt(String invocation, int number, int max) {}

  private record Failed(Attempt attempt, Instant at) {}

  private final Map<String, Failed> failed =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failed> eldest) {
          return size() > REMEMBERED;
        }
      };

  /** The latest requests of which an attempt has made its change, or may have. */
  private final SequencedSet<String> executed = new LinkedHashSet<>();

  private long given;

  Attempt of(MessageHead request, Instant now) {
    var sent = request.header(INVOCATION_ID);
    if (sent.isPresent()) {
      var details = request.header("amz-sdk-request", "");
      int number = Math.max(1, number(details, "attempt="));
      int max = number(details, "max=");
      return new Attempt(sent.get(), number, max);
    }
    synchronized (this) {
      var before = failed.remove(identity(request));
      if (before != null && before.at().plus(RETRY_WITHIN).isAfter(now)) {
        return new Attempt(before.attempt().invocation(), before.attempt().number() + 1, 0);
      }
      return new Attempt("lab-" + ++given, 1, 0);
    }
  }

  /** Whether the request would count as the retry of the earlier one, if that has failed. */
  static boolean mayRepeat(MessageHead request, MessageHead earlier) {
    return !request.headers().containsKey(INVOCATION_ID)
        && identity(request).equals(identity(earlier));
  }

  /** Remembers a failed attempt of a client that sends no ids. */
  void failed(MessageHead request, Attempt attempt, Instant now) {
    if (!request.headers().containsKey(INVOCATION_ID)) {
      synchronized (this) {
        failed.put(identity(request), new Failed(attempt, now));
      }
    }
  }

  /**
   * Returns the execution of an attempt in view of the earlier attempts of its request.
   *
   * @param own what the attempt itself has changed
   */
  synchronized Execution execution(RequestRecord attempt, Execution own) {
    if (own == Execution.NONE) {
      return attempt.refused() && executed.contains(attempt.invocation())
          ? Execution.RETRY_REFUSED
          : own;
    }
    executed.add(attempt.invocation());
    if (executed.size() > REMEMBERED) {
      executed.removeFirst();
    }
    return own;
  }

  /** Takes no later request for the retry of an earlier one. */
  synchronized void forget() {
    failed.clear();
    executed.clear();
  }

  private static String identity(MessageHead request) {
    return request.word(0)
        + withoutSignature(request.word(1))
        + request.header("host", "")
        + request.header("range", "")
        + request.header("user-agent", "");
  }

  /** A presigned URL is signed anew for a retry. */
  private static String withoutSignature(String target) {
    int question = target.indexOf('?');
    if (question < 0 || !target.contains("X-Amz-Signature=")) {
      return target;
    }
    return Stream.of(target.substring(question + 1).split("&"))
        .filter(parameter -> !parameter.startsWith("X-Amz-"))
        .collect(Collectors.joining("&", target.substring(0, question + 1), ""));
  }

  /** Reads a number from {@code attempt=2; max=3}. */
  private static int number(String details, String name) {
    int begin = details.indexOf(name);
    int value = 0;
    for (int i = begin + name.length(); begin >= 0 && i < details.length(); i++) {
      int digit = Character.digit(details.charAt(i), 10);
      if (digit < 0 || value > 1000) {
        break;
      }
      value = value * 10 + digit;
    }
    return value;
  }
}
