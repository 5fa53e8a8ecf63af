package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class JsonMistakeTest {
  /** Its texts have what would be mistakes outside of them. */
  private static final String POLICY =
      """
      {"Id": "http://a/#b,] \\" '",
      "Statement": [
      {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::b/*"}
      ]
      }
      """;

  private static final String COMMENT = "a comment, which JSON does not have";
  private static final String FENCE = "a code fence of Markdown, which is no part of the policy";

  static List<Arguments> mistakes() {
    return List.of(
        arguments(POLICY.replace("}\n]", "},\n]"), "3, column 70: a trailing comma"),
        arguments(POLICY.replace("]\n}", "],\r\n}"), "4, column 2: a trailing comma"),
        arguments(POLICY.replace("[\n", "[ // all\n"), "2, column 16: " + COMMENT),
        arguments("/* mine */" + POLICY, "1, column 1: " + COMMENT),
        arguments(POLICY + "# end", "6, column 1: " + COMMENT),
        arguments("```json\n" + POLICY + "```", "1, column 1: " + FENCE),
        arguments(POLICY + "```", "6, column 1: " + FENCE),
        arguments(
            POLICY.replace("\n]", "\n\u00a0]"), "4, column 1: a non-breaking or invisible space"),
        arguments("{'Statement': []}", "1, column 2: a single quote, where JSON has double ones"),
        arguments("%7B%22Statement%22", "1, column 1: percent-encoding, which has to be decoded"),
        arguments(
            POLICY.replace("\"Allow\",", "\"Allow\""),
            "3, column 20: a comma or a bracket is missing"),
        arguments(POLICY.replace("]\n}\n", "]"), "4, column 2: the text ends too early"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void refusalNamesPlaceAndCause(String json, String expected) {
    assertEquals(
        "Syntax errors in policy: not well-formed JSON at line " + expected,
        assertThrows(PolicySyntaxException.class, () -> PolicyDocument.parse(json)).getMessage());
  }

  @Test
  void refusalNamesTheLimit() {
    assertEquals("Policy must be a JSON object", refusal("[".repeat(16) + "]".repeat(16)));
    assertEquals(
        "Syntax errors in policy: it is nested more than 16 levels deep",
        refusal("[".repeat(17) + "]".repeat(17)));
    assertEquals(
        "Syntax errors in policy: a name is too long, or a number has more than 32 digits",
        refusal("[" + "1".repeat(33) + "]"));
  }

  private static String refusal(String json) {
    return assertThrows(PolicySyntaxException.class, () -> PolicyDocument.parse(json)).getMessage();
  }
}
