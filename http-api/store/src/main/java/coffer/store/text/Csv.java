package coffer.store.text;

import java.util.regex.Pattern;

/**
 * The cells of every CSV file that Coffer writes (RFC 4180). A spreadsheet takes none of them for a
 * formula, and none spans lines.
 */
public final class Csv {
  private static final String MONTH =
      "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}";

  /** What spreadsheets take for a number, a percentage, a date or a truth value. */
  private static final Pattern CONVERTED =
      Pattern.compile(
          "[%\\d.][\\d./e-]*|true|false|[\\d./-]+"
              + MONTH
              + "[\\d./-]*|"
              + MONTH
              + "[./-]?\\d[\\d./-]*",
          Pattern.CASE_INSENSITIVE);

  /** The numbers that they write back as they were. */
  private static final Pattern KEPT = Pattern.compile("0|[1-9]\\d{0,10}");

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  /** Messages can quote keys, and in many languages spreadsheets begin a cell at a semicolon. */
  private static final Pattern FORMULA = Pattern.compile("(?:^|(?<=;))(?=[ \"]*[=+@-])");

  private Csv() {}

  /**
   * A key or an id, which needs no quotes and which URL-decoding gives back exactly. Beyond the
   * usual characters, a leading minus is encoded, and the end of what a spreadsheet would reformat.
   */
  public static String name(String text) {
    var cell = PercentCoding.encode(text, true);
    if (cell.startsWith("-")) {
      cell = escaped('-') + cell.substring(1);
    }
    int last = cell.length() - 1;
    boolean endsEscaped = last >= 2 && cell.charAt(last - 2) == '%';
    return !endsEscaped && CONVERTED.matcher(cell).matches() && !KEPT.matcher(cell).matches()
        ? cell.substring(0, last) + escaped(cell.charAt(last))
        : cell;
  }

  private static String escaped(char ascii) {
    return "%%%02X".formatted((int) ascii);
  }

  /**
   * Text for people. Control characters become spaces, and an apostrophe precedes what could begin
   * a formula. It is in quotes where it needs them.
   */
  public static String text(String any) {
    var inert = inert(any);
    return inert.contains(",") || inert.contains("\"") ? inQuotes(inert) : inert;
  }

  /** As {@link #text}, but always in quotes. It leaves the inside of a {@link #name} as it is. */
  public static String quoted(String any) {
    return inQuotes(inert(any));
  }

  private static String inert(String any) {
    boolean plain = !any.startsWith("-") && Ascii.only(any, Csv::isPlain);
    return plain ? any : FORMULA.matcher(CONTROL.matcher(any).replaceAll(" ")).replaceAll("'");
  }

  /** The characters of most cells, which need no search. */
  private static boolean isPlain(int c) {
    return c == '%' || c >= '-' && c <= ':' || c >= 'A' && c <= '~';
  }

  private static String inQuotes(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }
}
