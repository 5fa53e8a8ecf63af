package coffer.lab.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A command as a line for a shell. What looks like a secret is left out, because reports show it.
 */
final class ShellLine {
  private static final String HIDDEN = "HIDDEN";
  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

  /** Words in the names of secrets. A mere --key is the key of an object, as in the AWS CLI. */
  private static final String SECRET =
      "(?i:secret|token|passw|credential|authorization|(?<=\\w[-_])key\\b)";

  /** An option whose value is the next word. The user of curl comes with a password. */
  private static final Pattern SECRET_OPTION =
      Pattern.compile("-[\\w-]*" + SECRET + "[\\w-]*|--user");

  /** A value after its name, as in TOKEN=value, and the password in a URL. */
  private static final Pattern SECRET_VALUE =
      Pattern.compile(
          "("
              + SECRET
              + "[\\w-]*(?:=|: (?:Bearer |Basic )?))[^\\s&]+|(://[^\\s/:@]*:)[^\\s/@]+(?=@)");

  private ShellLine() {}

  /**
   * @param secret is hidden wherever it stands
   */
  static String of(List<String> words, String secret) {
    var shown = new ArrayList<String>();
    var before = "";
    for (var word : words) {
      boolean isSecret = SECRET_OPTION.matcher(before).matches();
      var open = SECRET_VALUE.matcher(word.replace(secret, HIDDEN)).replaceAll("$1$2" + HIDDEN);
      shown.add(isSecret ? HIDDEN : quoted(open));
      before = word;
    }
    return String.join(" ", shown);
  }

  private static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
