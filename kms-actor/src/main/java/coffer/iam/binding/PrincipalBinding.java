package coffer.iam.binding;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.binding.ArnHistory.Renamed;
import coffer.iam.binding.PrincipalElements.Element;
import coffer.iam.record.Identity;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.policy.BoundArn;
import coffer.policy.PolicySyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Binds the principals of resource policies and grants when they are stored, and shows them as they
 * are now when they are read. An ARN means the user or role that has it at that time. In policies
 * of earlier releases, one that nobody had means the next to get it. Stored text differs from the
 * submitted only where an ARN has had an earlier holder, see {@link BoundArn}. Reads are local and
 * never block. Thread-safe.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_principal.html">IAM:
 *     the Principal element</a>
 */
public final class PrincipalBinding {
  private static final Pattern UNIQUE_ID =
      Pattern.compile("(AIDA|AROA)[A-Z0-9]{17}(:[\\w+=,.@-]{2,64})?");
  private static final int ID_CHARS = 21;
  private static final RowCodec<Identity> IDENTITY_CODEC = new RowCodec<>(Identity.class);

  private final KeyRing ring;
  private final ArnHistory history;
  private final boolean checks;
  private final Absence absence;

  /** The knowledge of which users and roles do not exist. */
  @FunctionalInterface
  public interface Absence {
    /** Whether it is certain that the account has no identity of this name. */
    boolean of(Identity.Kind kind, String account, String name);
  }

  /** A binding that accepts the ARNs of identities that do not exist. */
  public PrincipalBinding(KeyRing ring) {
    this(ring, false, (kind, account, name) -> false);
  }

  /** A binding that refuses absent identities. */
  public PrincipalBinding(KeyRing ring, Absence absence) {
    this(ring, true, absence);
  }

  private PrincipalBinding(KeyRing ring, boolean checks, Absence absence) {
    this.checks = checks;
    this.absence = absence;
    this.ring = ring;
    this.history = new ArnHistory(ring);
  }

  /**
   * The text to store for a submitted policy. What is wrong with it apart from its principals is
   * left for the parser to refuse.
   *
   * @throws PolicySyntaxException for a principal that does not exist
   * @throws IamException ServiceUnavailable if this node may not know of a deletion yet
   */
  public String boundPolicy(String submitted) {
    var ids = new HashSet<String>();
    PrincipalElements.replace(
        submitted,
        element -> {
          element.values().stream()
              .filter(UNIQUE_ID.asMatchPredicate())
              .forEach(id -> ids.add(id.substring(0, ID_CHARS)));
          return element;
        });
    Map<String, BoundArn> former = ids.isEmpty() ? Map.of() : history.givenUpBy(ids);
    return PrincipalElements.replace(submitted, element -> bound(element, former));
  }

  private Element bound(Element given, Map<String, BoundArn> former) {
    var values = new ArrayList<String>();
    given.values().forEach(this::requireMeaning);
    given.values().forEach(value -> values.add(ofId(value, former).orElse(value)));
    var meant = BoundArn.meantBy(values);
    var stored = new ArrayList<String>();
    for (var value : values) {
      stored.add(value);
      if (BoundArn.parse(value).arn().equals(value)) {
        var present = bound(value);
        if (!meant.contains(present)) {
          stored.add(present.numbered());
        }
      }
    }
    return new Element(given.list() ? stored : stored.reversed(), given.list());
  }

  /** A Deny of such a principal would never apply to the one that its author meant. */
  private void requireMeaning(String value) {
    var named = BoundArn.parse(value);
    if (named.generation() > bound(named.arn()).generation()) {
      throw new PolicySyntaxException("Invalid principal in policy: " + value);
    }
    if (!isNumbered(value) && HeldArn.parse(value).filter(this::isMisspelt).isPresent()) {
      throw new PolicySyntaxException(
          "Invalid principal in policy: %s (the user or role of this name has another path or case)"
              .formatted(value));
    }
    var refusal = refusal(value);
    if (refusal.isPresent()) {
      throw new PolicySyntaxException("Invalid principal in policy: " + refusal.get());
    }
  }

  /**
   * Says why a principal cannot be named; empty if it can. A Deny of a missing one would deny
   * nobody, and an Allow would go to whoever gets the name later.
   */
  public Optional<String> refusal(String principal) {
    if (!checks) {
      return Optional.empty();
    }
    boolean missing =
        UNIQUE_ID.matcher(principal).matches()
            || HeldArn.parse(BoundArn.parse(principal).arn())
                .filter(arn -> !arn.isServiceLinked())
                .filter(arn -> absence.of(arn.kind(), arn.account(), arn.name()))
                .isPresent();
    return missing
        ? Optional.of(principal + " is not the ARN of an existing user or role.")
        : Optional.empty();
  }

  /** The same binding for policies that are not stored, which may name anyone. */
  public PrincipalBinding lenient() {
    return new PrincipalBinding(ring);
  }

  private boolean isMisspelt(HeldArn arn) {
    return ring.read(Identity.row(arn.kind(), arn.account(), arn.name()))
        .map(row -> IDENTITY_CODEC.decode(row.value()).arn())
        .map(real -> arn.session().isEmpty() ? real : HeldArn.ofSessions(real))
        .filter(real -> !real.equals(arn.held()))
        .isPresent();
  }

  private Optional<String> ofId(String value, Map<String, BoundArn> former) {
    if (!UNIQUE_ID.matcher(value).matches()) {
      return Optional.empty();
    }
    var id = value.substring(0, ID_CHARS);
    var found = Optional.ofNullable(former.get(id));
    return value.equals(id)
        ? found.map(BoundArn::numbered)
        : found.flatMap(role -> ofSession(role.arn(), id, value.substring(ID_CHARS + 1)));
  }

  private Optional<String> ofSession(String roleArn, String roleId, String session) {
    var held = HeldArn.ofSessions(roleArn);
    return history
        .holders(held)
        .generationOf(roleId)
        .map(generation -> new BoundArn(held + "/" + session, generation).numbered());
  }

  /**
   * What a submitted ARN means now.
   *
   * @throws IamException ServiceUnavailable if this node may not know of a deletion yet
   */
  public BoundArn bound(String arn) {
    if (!ring.complete() && HeldArn.parse(arn).isPresent()) {
      throw new IamException(
          Code.ServiceUnavailable,
          "This node has just started and does not know all identities yet. Please try again.");
    }
    return present(arn);
  }

  private BoundArn present(String arn) {
    return new BoundArn(
        arn, HeldArn.parse(arn).map(of -> history.holders(of.held()).count()).orElse(0));
  }

  /** A stored policy as its owner reads it, see {@link #shown(String)}. */
  public String shownPolicy(String stored) {
    return PrincipalElements.replace(stored, this::shown);
  }

  private Element shown(Element stored) {
    var values = stored.values();
    var shown = BoundArn.meantBy(values).stream().map(this::shown).toList();
    // The numbered form comes first only where a single text was submitted instead of a list.
    boolean single = values.size() == 2 && shown.size() == 1 && isNumbered(values.getFirst());
    return new Element(shown, stored.list() && !single);
  }

  private static boolean isNumbered(String name) {
    return !BoundArn.parse(name).arn().equals(name);
  }

  /** The present ARN of the principal that a stored name means, or its ID if it is deleted. */
  public String shown(String storedName) {
    return shown(BoundArn.parse(storedName));
  }

  private String shown(BoundArn bound) {
    var arn = HeldArn.parse(bound.arn());
    if (arn.isEmpty()) {
      return bound.name();
    }
    var holders = history.holders(arn.get().held());
    if (bound.generation() == holders.count()) {
      return bound.arn();
    }
    return holders
        .idOf(bound.generation())
        .map(id -> history.renamed(id).map(Renamed::arn).orElse(arn.get().uniqueId(id)))
        .orElse(bound.numbered());
  }

  /**
   * The stored names that mean the present holder of an ARN, the present one first.
   *
   * @param id the holder's unique ID
   */
  public List<String> names(String arn, String id) {
    var names = new LinkedHashSet<String>();
    names.add(present(arn).name());
    history.renamed(id).ifPresent(user -> names.addAll(user.formerNames()));
    return List.copyOf(names);
  }

  /** The same for a holder that is known by its ARN alone, if there is one. */
  public List<String> names(String arn) {
    return names(arn, history.renamedTo(arn).orElse(""));
  }
}
