package coffer.lab.gateway;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The numbers from which rules draw the fate of requests. A request's number follows from what it
 * asks for and from how often that was asked before, so the order of other requests does not
 * matter.
 */
final class RequestIdentities {
  private static final int REMEMBERED = 100_000;

  /** UUIDs of the versions 4 and 7 differ in each run, so they are left out of the identity. */
  private static final Pattern RANDOM_UUID =
      Pattern.compile(
          "\\p{XDigit}{8}-\\p{XDigit}{4}-[47]\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");

  /** How often each thing was asked for, the one that was not asked for the longest time first. */
  private final Map<Long, Integer> repeats =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Integer> eldest) {
          return size() > REMEMBERED;
        }
      };

  /** Counts a request, and returns its number. A retry has another one than the first attempt. */
  long next(S3Call call, MessageHead request) {
    var asked =
        String.join(
            "\n",
            call.operation(),
            call.bucket(),
            call.key(),
            request.parameter("partNumber"),
            request.parameter("prefix"),
            request.header("range", ""),
            request.header("x-amz-target", ""));
    long hash = 0;
    var lasting = RANDOM_UUID.matcher(asked).replaceAll("");
    for (int i = 0; i < lasting.length(); i++) {
      hash = AppliedRule.mix(hash ^ lasting.charAt(i));
    }
    synchronized (this) {
      return AppliedRule.mix(hash + repeats.merge(hash, 1, Integer::sum));
    }
  }

  /** Begins the counts anew. */
  synchronized void forget() {
    repeats.clear();
  }
}
