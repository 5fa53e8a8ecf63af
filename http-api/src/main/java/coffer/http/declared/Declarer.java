package coffer.http.declared;

import coffer.http.declared.Applied.Agreement;
import coffer.http.declared.Declaration.Value;
import coffer.http.declared.Resources.Found;
import coffer.kms.ring.KeyRing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies declarations: creates what is missing, changes the settings that {@link Verdict} lets it,
 * and resets those that are no longer declared. It deletes no key, queue or bucket, and writes
 * nothing if all is in place. Blocks, and is for one thread at a time.
 */
public final class Declarer {
  private static final Logger LOG = LoggerFactory.getLogger(Declarer.class);

  /**
   * The node that applies the declarations.
   *
   * @param catchUp returns when the ring has all changes that were acknowledged before the call
   * @param accounts the ids of all accounts
   * @param warnings gets a sentence for each difference that stays
   */
  public record Host(
      String nodeId,
      KeyRing ring,
      Runnable catchUp,
      Supplier<Set<String>> accounts,
      Consumer<String> warnings) {}

  /**
   * What one declaration still needs.
   *
   * @param applied what is to be remembered before that
   * @param due the settings to apply
   */
  private record Plan(Applied applied, List<Value> due, List<String> warnings) {}

  private final Host host;
  private final Map<Declaration.Kind, Resources> kinds;
  private final Ledger ledger;

  Declarer(Host host, Map<Declaration.Kind, Resources> kinds) {
    this.host = host;
    this.kinds = Map.copyOf(kinds);
    this.ledger = new Ledger(host.ring(), host.nodeId(), System::nanoTime);
  }

  /** Whether the chosen have been applied before, by what this node knows. Does not block. */
  public boolean hasAccepted(Declarations all, List<Declaration> chosen) {
    return ledger.hasSeen(all)
        || chosen.stream().allMatch(declared -> ledger.read(declared).accepts(declared));
  }

  /** Whether what is declared has existed at an earlier start. Does not block. */
  public boolean knows(Declaration declared) {
    return !ledger.read(declared).id().isEmpty();
  }

  /**
   * Applies declarations. Any failure but a refusal is worth another call.
   *
   * @param all those of this node
   * @param chosen those of them to apply, in this order
   * @throws Refusal with its place, for a declaration that is new or has changed
   */
  public void apply(Declarations all, List<Declaration> chosen) throws InterruptedException {
    host.catchUp().run();
    boolean unchanged = ledger.hasSeen(all);
    if (!unchanged) {
      // If this start fails halfway, a return to the earlier file must count as a change.
      ledger.forgetSeen();
    }
    try {
      for (var declared : chosen) {
        try {
          apply(declared, unchanged);
        } catch (Refusal refused) {
          // What happens to the store later must not keep a node from starting again.
          if (!unchanged && !ledger.read(declared).accepts(declared)) {
            throw refused;
          }
          host.warnings().accept(refused.sentence());
        }
      }
    } finally {
      ledger.endTurn();
    }
    if (!unchanged) {
      ledger.markSeen(all);
    }
  }

  private void apply(Declaration declared, boolean unchanged) throws InterruptedException {
    if (!host.accounts().get().contains(declared.account())) {
      throw refusal(declared.place(), declared, "There is no account " + declared.account() + ".");
    }
    var wanted = wanted(declared);
    if (!ledger.hasTurn()) {
      var known = ledger.read(declared);
      var plan = find(declared).map(found -> plan(declared, wanted, found, unchanged));
      if (plan.isPresent()
          && plan.get().due().isEmpty()
          && plan.get().applied().accepting(declared).equals(known)) {
        plan.get().warnings().forEach(host.warnings());
        return;
      }
      ledger.awaitTurn();
      host.catchUp().run();
    }
    var found = find(declared).orElseGet(() -> create(declared));
    carryOut(declared, wanted, plan(declared, wanted, found, unchanged));
  }

  /** Returns the fingerprints of the declared values by setting. */
  private Map<String, String> wanted(Declaration declared) {
    var wanted = new HashMap<String, String>();
    for (var value : declared.settings()) {
      wanted.put(value.setting(), fingerprint(declared, value));
    }
    return wanted;
  }

  private String fingerprint(Declaration declared, Value value) {
    return Comparables.fingerprint(
        at(value, declared, () -> resources(declared).comparable(declared, value)));
  }

  /** The settings that are no longer declared. A policy is first, as it may deny other changes. */
  private static List<String> removed(Applied applied, Map<String, String> wanted) {
    return applied.settings().entrySet().stream()
        .filter(entry -> entry.getValue().isDeclared() && !wanted.containsKey(entry.getKey()))
        .map(Map.Entry::getKey)
        .sorted(
            Comparator.comparing((String setting) -> !setting.equalsIgnoreCase("policy"))
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private Plan plan(
      Declaration declared, Map<String, String> wanted, Found found, boolean unchanged) {
    var applied = ledger.read(declared).about(found);
    var due = new ArrayList<Value>();
    var warnings = new ArrayList<String>();
    for (var setting : unchanged ? List.<String>of() : removed(applied, wanted)) {
      var stored = found.fingerprint(setting);
      var reset =
          resources(declared)
              .usual(declared, setting)
              .map(text -> new Value(setting, text, declared.place()))
              .filter(usual -> !fingerprint(declared, usual).equals(stored));
      var agreed = applied.agreement(setting).orElseThrow().stored();
      if (reset.isEmpty()) {
        applied = applied.with(setting, new Agreement(Agreement.REMOVED, stored));
      } else if (agreed.equals(stored)) {
        due.add(reset.get());
      } else {
        applied = applied.with(setting, new Agreement(Agreement.REMOVED, agreed));
        warnings.add(
            "%s: %s: %s is no longer declared but is kept, because it was changed through the API"
                .formatted(declared.place(), declared.title(), setting));
      }
    }
    for (var value : declared.settings()) {
      var now = agreement(value, wanted, found);
      Consumer<String> kept =
          why ->
              warnings.add(
                  "%s: %s: %s differs from the declaration and is kept, because %s"
                      .formatted(value.place(), declared.title(), value.setting(), why));
      switch (Verdict.of(now, applied.agreement(value.setting()), unchanged)) {
        case IN_EFFECT -> applied = applied.with(value.setting(), now);
        case APPLY -> due.add(value);
        case CHANGED_LATER -> kept.accept("it was changed through the API");
        case NEVER_AGREED -> kept.accept("the declaration has not created the " + declared.title());
        case SUPERSEDED -> kept.accept("another node has applied a newer declaration");
      }
    }
    return new Plan(applied, due, warnings);
  }

  private static Agreement agreement(Value value, Map<String, String> wanted, Found found) {
    return new Agreement(
        wanted.getOrDefault(value.setting(), Agreement.REMOVED),
        found.fingerprint(value.setting()));
  }

  private void carryOut(Declaration declared, Map<String, String> wanted, Plan plan) {
    var applied = plan.applied();
    for (var value : plan.due()) {
      // Written before each change, which also proves that this node still has the turn.
      ledger.write(declared, applied);
      var found =
          at(
              value,
              declared,
              () -> {
                resources(declared).set(declared, value);
                return existing(declared);
              });
      applied = applied.with(value.setting(), agreement(value, wanted, found));
      var verb = wanted.containsKey(value.setting()) ? "set" : "reset";
      LOG.info("{} {} of the declared {}", verb, value.setting(), declared.title());
    }
    ledger.write(declared, applied.accepting(declared));
    plan.warnings().forEach(host.warnings());
  }

  private Found create(Declaration declared) {
    var resources = resources(declared);
    var before = ledger.read(declared);
    boolean deleted = !before.id().isEmpty() && before.origin() != Applied.Origin.CREATING;
    boolean named;
    try {
      named = !before.id().isEmpty() && resources.name(declared, before.id());
      if (!named) {
        ledger.write(declared, before.creating(""));
        resources.create(declared).ifPresent(id -> name(declared, before.creating(id)));
      }
    } catch (Refusal refused) {
      // What somebody else creates under this name must not pass for this node's work.
      ledger.write(declared, before);
      throw refusal(declared.place(), declared, refused.sentence());
    }
    if (deleted) {
      host.warnings()
          .accept(
              "%s: %s %s because it is declared"
                  .formatted(
                      declared.place(),
                      declared.title(),
                      named
                          ? "had lost its alias, and gets it back"
                          : "was deleted, and is created again"));
    } else {
      LOG.info("created the declared {}", declared.title());
    }
    return existing(declared);
  }

  /** The id is stored first, so that another attempt does not create a second key. */
  private void name(Declaration declared, Applied creating) {
    ledger.write(declared, creating);
    resources(declared).name(declared, creating.id());
  }

  private Found existing(Declaration declared) {
    return find(declared)
        .orElseThrow(() -> new IllegalStateException(declared.title() + " is not visible yet"));
  }

  private Optional<Found> find(Declaration declared) {
    try {
      return resources(declared).find(declared);
    } catch (Refusal refused) {
      throw refusal(declared.place(), declared, refused.sentence());
    }
  }

  private Resources resources(Declaration declared) {
    return Objects.requireNonNull(kinds.get(declared.kind()));
  }

  private static <T> T at(Value value, Declaration declared, Supplier<T> step) {
    try {
      return step.get();
    } catch (Refusal refused) {
      throw refusal(value.place(), declared, value.setting() + ": " + refused.sentence());
    }
  }

  private static Refusal refusal(String place, Declaration declared, String why) {
    return new Refusal(place + ": " + declared.title() + ": " + why);
  }
}
