package coffer.node.runtime;

/**
 * The form in which anybody's text is printed: nothing in it ends a line or commands a terminal.
 */
public final class TerminalText {
  private TerminalText() {}

  /** Writes control and format characters with their code in braces, and doubles backslashes. */
  public static String escaped(String text) {
    var shown = new StringBuilder();
    text.codePoints()
        .forEach(
            point -> {
              switch (Character.getType(point)) {
                case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    shown.append("\\u{").append(Integer.toHexString(point)).append('}');
                default -> shown.append(point == '\\' ? "\\" : "").appendCodePoint(point);
              }
            });
    return shown.toString();
  }
}
