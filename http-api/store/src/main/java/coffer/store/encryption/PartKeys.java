package coffer.store.encryption;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The KMS keys that parts of an object or upload may need, besides the key of its encryption. A
 * large object moves to another key in several commits, and needs both keys in between. An internal
 * header records that, so that a listing finds everything that depends on a key.
 */
public final class PartKeys {
  /** The stored header, with ARNs that are separated by spaces. Clients never see it. */
  public static final String HEADER = "x-coffer-part-keys";

  private PartKeys() {}

  /** Returns the ARNs in the stored headers of an object or upload. */
  public static List<String> of(Map<String, String> headers) {
    var text = headers.get(HEADER);
    return text == null ? List.of() : List.of(text.split(" "));
  }

  /** Returns the headers with one more key. */
  public static Map<String, String> with(Map<String, String> headers, String keyArn) {
    var arns = new TreeSet<>(of(headers));
    arns.add(keyArn);
    var changed = new LinkedHashMap<>(headers);
    changed.put(HEADER, String.join(" ", arns));
    return changed;
  }

  /** Returns the headers for an object whose parts are all under the key of its encryption. */
  public static Map<String, String> without(Map<String, String> headers) {
    var changed = new LinkedHashMap<>(headers);
    changed.remove(HEADER);
    return changed;
  }
}
