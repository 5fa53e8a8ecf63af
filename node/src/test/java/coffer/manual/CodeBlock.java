package coffer.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A fenced code block of a page. A comment on the line before its fence says how it is treated:
 *
 * <pre>{@code
 * <!-- prints: TEXT -->      it must succeed and print the text
 * <!-- fails with: TEXT -->  it must fail and print the text
 * <!-- file: NAME -->        it is saved under that name, for later blocks
 * <!-- not run: REASON -->   it is left out
 * }</pre>
 *
 * <p>A block without a comment must succeed.
 *
 * @param line of the opening fence, from 1
 */
record CodeBlock(int line, String language, String code, Treatment treatment) {
  private static final Pattern FENCE = Pattern.compile("( *)(```+|~~~+)\\s*(\\S*).*");
  private static final Pattern MARK = Pattern.compile("<!-- ([a-z ]+): (\\S.*) -->");

  sealed interface Treatment {}

  record Succeeds(String output) implements Treatment {}

  record Fails(String output) implements Treatment {}

  record Saved(String file) implements Treatment {}

  record NotRun(String reason) implements Treatment {}

  /**
   * Returns all blocks of a page.
   *
   * @throws IllegalArgumentException if a comment is misspelt or detached, or a fence is not closed
   */
  static List<CodeBlock> allOf(String page) {
    var lines = page.lines().toList();
    var blocks = new ArrayList<CodeBlock>();
    int next = 0;
    while (next < lines.size()) {
      var fence = FENCE.matcher(lines.get(next));
      if (fence.matches()) {
        var rest = lines.subList(next + 1, lines.size());
        int length = rest.indexOf(fence.group(1) + fence.group(2));
        if (length < 0) {
          throw new IllegalArgumentException("line " + (next + 1) + ": the fence is not closed");
        }
        var code = String.join("\n", rest.subList(0, length)).indent(-fence.group(1).length());
        var before = next == 0 ? "" : lines.get(next - 1).strip();
        blocks.add(new CodeBlock(next + 1, fence.group(3), code, treatment(before)));
        next += length + 2;
      } else {
        boolean marks = MARK.matcher(lines.get(next).strip()).matches();
        next++;
        if (marks && (next == lines.size() || !FENCE.matcher(lines.get(next)).matches())) {
          throw new IllegalArgumentException("line " + next + ": no block follows the comment");
        }
      }
    }
    return blocks;
  }

  private static Treatment treatment(String lineBefore) {
    if (!lineBefore.startsWith("<!--")) {
      return new Succeeds("");
    }
    var mark = MARK.matcher(lineBefore);
    return switch (mark.matches() ? mark.group(1) : "") {
      case "prints" -> new Succeeds(mark.group(2));
      case "fails with" -> new Fails(mark.group(2));
      case "file" -> new Saved(mark.group(2));
      case "not run" -> new NotRun(mark.group(2));
      default -> throw new IllegalArgumentException("unknown comment " + lineBefore);
    };
  }
}
