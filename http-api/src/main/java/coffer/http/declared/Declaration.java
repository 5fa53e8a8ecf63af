package coffer.http.declared;

import java.util.List;
import java.util.Optional;

/**
 * One declared key, queue or bucket.
 *
 * @param name the alias of a key, or the name of a queue or bucket
 * @param place where it was declared, for messages
 * @param settings in the order in which they are applied
 */
public record Declaration(
    Kind kind, String account, String name, String place, List<Value> settings) {

  /** What can be declared, in the order of creation. */
  public enum Kind {
    KEY("key"),
    QUEUE("queue"),
    BUCKET("bucket");

    private final String word;

    Kind(String word) {
      this.word = word;
    }
  }

  /**
   * The declared value of a setting.
   *
   * @param text JSON for a document, and empty for {@code none}
   */
  public record Value(String setting, String text, String place) {}

  public Declaration {
    settings = List.copyOf(settings);
  }

  /** Returns kind and name, such as {@code bucket orders}. */
  public String title() {
    return kind.word + " " + name;
  }

  /** Identifies what is declared. It is a part of the names of stored rows. */
  String id() {
    return kind.word + "/" + account + "/" + name;
  }

  Optional<String> text(String setting) {
    return settings.stream()
        .filter(value -> value.setting().equals(setting))
        .map(Value::text)
        .findFirst();
  }

  /** Changes with what is declared, but not with its place in the file. */
  String fingerprint() {
    var lines = settings.stream().map(value -> value.setting() + "=" + value.text()).toList();
    return Comparables.fingerprint(id() + "\n" + String.join("\n", lines));
  }
}
