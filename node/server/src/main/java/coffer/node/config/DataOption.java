package coffer.node.config;

import java.util.List;

/**
 * The rule that a command works on one data folder. Of other repeated options the last counts, but
 * whoever names two folders expects both to be used as drives.
 */
public final class DataOption {
  private DataOption() {}

  /**
   * @param words of a command line
   * @throws StartException if they give {@code --data} more than once
   */
  public static void requireOnce(List<String> words) {
    if (words.stream().filter(word -> word.equals("--data") || word.startsWith("--data=")).count()
        > 1) {
      throw new StartException(
          "--data is given more than once, but a node has one data folder: name further drives"
              + " with --drive");
    }
  }
}
