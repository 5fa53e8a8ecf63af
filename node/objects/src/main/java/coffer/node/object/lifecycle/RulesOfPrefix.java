package coffer.node.object.lifecycle;

import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.bucket.RulesByPrefix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The lifecycle rules that one pass over the keys with a prefix serves: the rule with this prefix,
 * and those with a longer one.
 */
record RulesOfPrefix(String prefix, RulesByPrefix<Rule> byPrefix) {
  RulesOfPrefix(String prefix, List<Rule> rules) {
    this(prefix, new RulesByPrefix<>(rules, Rule::prefix));
  }

  List<Rule> rules() {
    return byPrefix.all();
  }

  /** The rules whose prefix a key has. */
  List<Rule> of(String key) {
    return byPrefix.of(key);
  }

  /** Groups rules so that no key is listed twice. */
  static List<RulesOfPrefix> group(List<Rule> rules) {
    var groups = new ArrayList<RulesOfPrefix>();
    var group = new ArrayList<Rule>();
    // Keys with a prefix directly follow it.
    for (var rule : rules.stream().sorted(Comparator.comparing(Rule::prefix)).toList()) {
      if (!group.isEmpty() && !rule.prefix().startsWith(group.getFirst().prefix())) {
        groups.add(new RulesOfPrefix(group.getFirst().prefix(), group));
        group.clear();
      }
      group.add(rule);
    }
    if (!group.isEmpty()) {
      groups.add(new RulesOfPrefix(group.getFirst().prefix(), group));
    }
    return groups;
  }
}
