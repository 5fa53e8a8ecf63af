package coffer.http.s3.form;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The line that separates the parts of a form, and its search by Horspool's algorithm, which looks
 * at few of a file's bytes.
 */
final class Delimiter {
  private final byte[] text;
  private final int[] steps = new int[256];

  /**
   * @param boundary the parameter of the form's content type
   */
  Delimiter(String boundary) {
    this.text = ("\r\n--" + boundary).getBytes(StandardCharsets.US_ASCII);
    Arrays.fill(steps, text.length);
    for (int at = 0; at < text.length - 1; at++) {
      steps[text[at]] = text.length - 1 - at;
    }
  }

  int length() {
    return text.length;
  }

  /** Finds the first delimiter; -1 if there is none. */
  int indexIn(byte[] data, int from) {
    int last = text.length - 1;
    for (int at = from; at + last < data.length; at += steps[data[at + last] & 0xFF]) {
      if (data[at + last] == text[last] && Arrays.equals(data, at, at + last, text, 0, last)) {
        return at;
      }
    }
    return -1;
  }

  /** The length of the longest end of the data that may be the beginning of a delimiter. */
  int lengthBegunIn(byte[] data) {
    for (int at = Math.max(0, data.length - text.length + 1); at < data.length; at++) {
      if (Arrays.equals(data, at, data.length, text, 0, data.length - at)) {
        return data.length - at;
      }
    }
    return 0;
  }
}
