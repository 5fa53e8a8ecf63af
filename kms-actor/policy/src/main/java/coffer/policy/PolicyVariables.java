package coffer.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The policy variables in resources and condition values, such as {@code ${aws:username}}: keys
 * about the caller, the resource and the request's tags, and the characters {@code ${*}}, {@code
 * ${?}} and {@code ${$}}. A value stands for itself, also in a pattern.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_variables.html">IAM:
 *     policy variables</a>
 */
final class PolicyVariables {
  /** Twice the longest policy. */
  static final int RESOLVED_CHARS_MAX = 65_536;

  private static final int NESTED_CHARS_MAX = 512;
  private static final long VARIABLE_STEPS = 10;
  private static final String START = "${";
  private static final List<String> TAGS =
      List.of(
          "aws:principaltag/",
          "aws:resourcetag/",
          "aws:requesttag/",
          "iam:resourcetag/",
          "kms:encryptioncontext:",
          "s3:existingobjecttag/",
          "s3:buckettag/",
          "s3:accesspointtag/");
  private static final Set<String> SUPPORTED =
      Set.of(
          "aws:username",
          "aws:userid",
          "aws:principalaccount",
          "aws:principalarn",
          "aws:principalorgid",
          "aws:federatedprovider",
          "aws:principaltype",
          "aws:sourceidentity",
          "aws:resourceaccount");

  private static final Set<String> CHARACTERS = Set.of("*", "?", "$");
  private static final Pattern DEFAULT = Pattern.compile(", *'([^']*)' *$");

  private PolicyVariables() {}

  static boolean areIn(String text) {
    return text.indexOf('$') >= 0 && text.contains(START);
  }

  /**
   * @throws PolicySyntaxException naming a variable that is not supported
   */
  static void check(String text) {
    int end = -1;
    for (int at = text.indexOf(START); at >= 0; at = text.indexOf(START, at + 1)) {
      boolean nested = at < end;
      if (!nested) {
        end = text.indexOf('}', at);
      }
      // One within another is only text. To read each to its end would take quadratic time.
      var name = end < 0 ? "" : name(text, at, nested ? Math.min(end, at + NESTED_CHARS_MAX) : end);
      if (!SUPPORTED.contains(name)
          && !CHARACTERS.contains(name)
          && !isTag(name)
          && !PolicyRules.isClaim(name)) {
        throw new PolicySyntaxException(
            "Policy variable is not supported: " + PolicyParser.abbreviated(text.substring(at)));
      }
    }
  }

  private static boolean isTag(String name) {
    return TAGS.stream().anyMatch(tag -> name.startsWith(tag) && name.length() > tag.length());
  }

  /** The condition keys that the variables of a checked text stand for. */
  static List<String> names(String text) {
    var names = new ArrayList<String>();
    for (int at = text.indexOf(START); at >= 0; at = next(text, at)) {
      names.add(name(text, at, text.indexOf('}', at)));
    }
    return names;
  }

  /** The start of the variable after the one that starts here; -1 if there is none. */
  private static int next(String text, int start) {
    return text.indexOf(START, text.indexOf('}', start));
  }

  private static String name(String text, int start, int end) {
    int comma = text.indexOf(',', start, end);
    int last = comma >= 0 ? comma : end;
    return text.substring(start + START.length(), last).strip().toLowerCase(Locale.ROOT);
  }

  /** The default of a variable such as {@code ${aws:PrincipalTag/team, 'none'}}, if it has one. */
  private static List<String> fallback(String text, int start, int end) {
    var quoted = DEFAULT.matcher(text).region(start, end);
    return quoted.find() ? List.of(quoted.group(1)) : List.of();
  }

  /** Whether a variable of a checked text is {@link ConditionValues#EVALUATED_LATER}. */
  static boolean arePending(String text, ConditionValues request, Steps steps) {
    for (int at = text.indexOf(START); at >= 0; at = next(text, at)) {
      if (steps.lookUp(request, name(text, at, text.indexOf('}', at)))
          == ConditionValues.EVALUATED_LATER) {
        return true;
      }
    }
    return false;
  }

  /**
   * Replaces the variables of a checked text; null unless the request has one value for each.
   *
   * @param pattern whether the result is for {@link Wildcard}
   * @throws Steps.Exceeded also if the result would be too long
   */
  static @Nullable String resolve(
      String text, ConditionValues request, boolean pattern, Steps steps) {
    steps.take(2L * text.length());
    var resolved = new StringBuilder(text.length());
    int from = 0;
    for (int at = text.indexOf(START); at >= 0; at = text.indexOf(START, from)) {
      int end = text.indexOf('}', at);
      var name = name(text, at, end);
      var values = CHARACTERS.contains(name) ? List.of(name) : steps.lookUp(request, name);
      if (values.isEmpty()) {
        values = fallback(text, at, end);
      }
      if (values.size() != 1 || values == ConditionValues.EVALUATED_LATER) {
        return null;
      }
      if ((long) resolved.length() + values.getFirst().length() + text.length() - from
          > RESOLVED_CHARS_MAX) {
        throw new Steps.Exceeded();
      }
      steps.take(VARIABLE_STEPS + values.getFirst().length());
      resolved
          .append(text, from, at)
          .append(pattern ? Wildcard.literal(values.getFirst()) : values.getFirst());
      from = end + 1;
    }
    return resolved.append(text, from, text.length()).toString();
  }
}
