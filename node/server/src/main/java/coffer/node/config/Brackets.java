package coffer.node.config;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalInt;

/** The brackets and levels of HOCON text, which ignores those in quotes and comments. */
final class Brackets {
  private final String text;
  private final ArrayDeque<Open> open = new ArrayDeque<>();
  private int line = 1;

  /** The dots of the path that is being read. */
  private int dots;

  private Brackets(String text) {
    this.text = text;
  }

  /**
   * An opening bracket.
   *
   * @param level of what it encloses, from 1; each dot of a path is a level too
   */
  record Open(char mark, int line, int level) {}

  /** Finds the last bracket that is not closed. */
  static Optional<Open> unclosed(String text) {
    var brackets = new Brackets(text);
    brackets.scan(Integer.MAX_VALUE);
    return Optional.ofNullable(brackets.open.peek());
  }

  /** Finds the first line that has more than so many levels. */
  static OptionalInt lineDeeperThan(int levelsMax, String text) {
    var brackets = new Brackets(text);
    brackets.scan(levelsMax);
    return brackets.level() > levelsMax ? OptionalInt.of(brackets.line) : OptionalInt.empty();
  }

  private int level() {
    return dots + (open.isEmpty() ? 0 : open.element().level());
  }

  private void scan(int levelsMax) {
    for (int at = 0; at < text.length() && level() <= levelsMax; ) {
      char next = text.charAt(at);
      switch (next) {
        case '.' -> dots++;
        case '{', '[' -> open.push(new Open(next, line, level() + 1));
        case '}', ']' -> open.poll();
        default -> {}
      }
      dots = "{[]},\n".indexOf(next) < 0 ? dots : 0;
      for (int end = Math.min(endOf(at), text.length()); at < end; at++) {
        line += text.charAt(at) == '\n' ? 1 : 0;
      }
    }
  }

  /** The end of the comment, quoted text or single character that begins here. */
  private int endOf(int from) {
    if (text.charAt(from) == '#' || text.startsWith("//", from)) {
      int end = text.indexOf('\n', from);
      return end < 0 ? text.length() : end;
    }
    if (text.startsWith("\"\"\"", from)) {
      int end = text.indexOf("\"\"\"", from + 3);
      return end < 0 ? text.length() : end + 3;
    }
    int at = from + 1;
    if (text.charAt(from) != '"') {
      return at;
    }
    while (at < text.length() && text.charAt(at) != '"' && text.charAt(at) != '\n') {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }
}
