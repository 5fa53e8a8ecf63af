package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.policy.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The condition keys of a simulation: those of the caller, and the request's ContextEntries. */
final class SimulatedContext {
  /** More than the head of a real request can have. */
  private static final int VALUES_CHARS_MAX = 65_536;

  private static final String LIST = "List";

  /** The form of values by their type. */
  private static final Map<String, Pattern> FORMS =
      Map.of(
          "string", Pattern.compile("(?s).*"),
          "numeric", Pattern.compile("[-+]?[0-9.]+([eE][-+]?[0-9]+)?"),
          "boolean", Pattern.compile("(?i)true|false"),
          "ip", Pattern.compile("[0-9A-Fa-f]*[:.][0-9A-Fa-f:.]*(/[0-9]{1,3})?"),
          "binary", Pattern.compile("[A-Za-z0-9+/]*={0,2}"),
          "date", Pattern.compile("[0-9][-+0-9:.TZ]*"));

  private static final List<String> TYPES =
      FORMS.keySet().stream().flatMap(type -> Stream.of(type, type + LIST)).sorted().toList();

  private SimulatedContext() {}

  /** The values by key, in lower case. */
  static Map<String, List<String>> of(Principal caller, IamParameters parameters) {
    var keys = new HashMap<String, List<String>>();
    keys.put("aws:principalarn", List.of(caller.arn()));
    keys.put("aws:principalaccount", List.of(caller.account()));
    if (caller.arn().startsWith("arn:aws:iam::" + caller.account() + ":user/")) {
      keys.put("aws:principaltype", List.of("User"));
      keys.put("aws:userid", List.of(caller.principalId()));
      keys.put("aws:username", List.of(caller.name()));
    }
    caller
        .tags()
        .forEach(
            (key, value) ->
                keys.put("aws:principaltag/" + key.toLowerCase(Locale.ROOT), List.of(value)));
    int characters = 0;
    for (var entry : parameters.structures("ContextEntries")) {
      var name = entry.required("ContextKeyName", 256);
      var values = entry.list("ContextKeyValues");
      characters += values.stream().mapToInt(String::length).sum();
      if (characters > VALUES_CHARS_MAX) {
        throw new IamException(
            Code.InvalidInput,
            "The values of ContextEntries may have " + VALUES_CHARS_MAX + " characters in all.");
      }
      entry.optionalOneOf("ContextKeyType", TYPES).ifPresent(type -> require(name, type, values));
      keys.put(name.toLowerCase(Locale.ROOT), values);
    }
    return keys;
  }

  private static void require(String key, String type, List<String> values) {
    var form = FORMS.get(type.replace(LIST, ""));
    boolean fits = form != null && values.stream().allMatch(form.asMatchPredicate());
    if (!fits || (values.size() > 1 && !type.endsWith(LIST))) {
      throw new IamException(
          Code.InvalidInput,
          "The values of " + key + " are not of its ContextKeyType " + type + ".");
    }
  }
}
