package coffer.http.s3.form;

import coffer.http.auth.sigv4.SignedPolicy;
import coffer.store.text.PercentCoding;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The fields of a form that precede the file.
 *
 * @param fields values as they were sent, by name, in lower case, in the order of the form
 * @param filename the name of the file without its folder; empty if the browser sent none
 */
record Form(Map<String, String> fields, String filename) {
  private static final String FILENAME = "${filename}";
  private static final Pattern VARIABLE = Pattern.compile(FILENAME, Pattern.LITERAL);

  Form {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    long variables =
        fields.values().stream()
            .mapToLong(value -> VARIABLE.matcher(value).results().count())
            .sum();
    FormParser.requireShort(variables * filename.length());
  }

  /**
   * The value of a field, with the file's name, if known, in place of {@code ${filename}}. This is
   * also what the conditions of the policy see.
   */
  Optional<String> field(String name) {
    return field(name, filename);
  }

  /** The value of a field that holds a URL, in which the file's name is percent-encoded. */
  Optional<String> url(String name) {
    return field(name, PercentCoding.encode(filename, false));
  }

  private Optional<String> field(String name, String file) {
    return Optional.ofNullable(fields.get(name))
        .map(value -> file.isEmpty() ? value : value.replace(FILENAME, file));
  }

  /** The key of the new object. */
  String key() {
    SignedPolicy.required(fields, "key", "key");
    return field("key").orElseThrow();
  }
}
