package coffer.kms.key;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The encryption context of one request for policies, which ignore the case of its names. A context
 * can have thousands of pairs and a policy can ask for a thousand, so the first look-up indexes
 * them. Not thread-safe.
 */
final class ContextPairs {
  private final Map<String, String> context;
  private final Map<String, List<String>> byName = new HashMap<>();

  ContextPairs(Map<String, String> context) {
    this.context = context;
  }

  /**
   * @param name in lower case
   */
  List<String> values(String name) {
    if (byName.isEmpty()) {
      context.forEach(
          (key, value) ->
              byName
                  .computeIfAbsent(key.toLowerCase(Locale.ROOT), _ -> new ArrayList<>(1))
                  .add(value));
    }
    return byName.getOrDefault(name, List.of());
  }
}
