package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.AccessKey;
import coffer.iam.record.AccessKey.Terms;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.kms.envelope.TamperedException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** ImportAccessKey: stores a key of another store with its ID and secret, or updates it. */
final class KeyImport {
  static final String NAME = "ImportAccessKey";

  /** The user's row lists them all. */
  static final int KEYS_MAX = 1000;

  /** A comma would end the credential in the header Authorization. */
  private static final Pattern ID = Pattern.compile("(?! )[^,\\p{Cc}\\uFFFD-\\uFFFF]{3,128}(?<! )");

  private static final Pattern TEMPORARY = Pattern.compile("ASIA[A-Z0-9]{16}");

  private final IamEnvironment of;
  private final KeyImportHost host;

  private KeyImport(IamEnvironment of, KeyImportHost host) {
    this.of = of;
    this.host = host;
  }

  static IamOperation operation(IamEnvironment of, KeyImportHost host) {
    var operation = new KeyImport(of, host);
    return new IamOperation(NAME, Area.ACCESS_KEYS, operation::target, operation::store);
  }

  /** Another account could find out which IDs exist, or take those that are about to move in. */
  private Target target(IamCall call) {
    if (!call.account().equals(host.operator())) {
      throw new IamException(
          Code.AccessDenied,
          "User: %s is not authorized to import access keys: only the operator's account is."
              .formatted(call.caller().arn()));
    }
    return of.about(Kind.USER).of(call);
  }

  private Outcome store(IamCall call) {
    var parameters = call.parameters();
    var id = id(parameters);
    var secret = secret(parameters);
    boolean active =
        parameters.oneOf("Status", "Active", List.of("Active", "Inactive")).equals("Active");
    var terms = terms(parameters);
    var name = IamEnvironment.name(Kind.USER, call);
    var old = of.directory().accessKey(id);
    if (host.configured().test(id)
        || old.filter(key -> !isImportedFor(key.value(), call.account(), name)).isPresent()) {
      throw new IamException(
          Code.EntityAlreadyExists,
          "The access key ID " + id + " is in use, and was not imported for this user.");
    }
    boolean same = old.filter(key -> isSame(key.value(), secret, active, terms)).isPresent();
    var answer =
        new Fields().with("Change", same ? "None" : old.isPresent() ? "Updated" : "Created");
    if (parameters.flag("DryRun")) {
      return Outcome.answer(answer);
    }
    // Even what seems the same is written, so that a node whose rows are behind finds out.
    var stored = of.identity(Kind.USER, call);
    var user = stored.value();
    var sealed = AccessKeyOperations.seal(of.rootKey(), id, secret);
    long created = old.map(key -> key.value().createdMillis()).orElseGet(of::now);
    // A key that comes back after its deletion, expiry or another secret revives no session.
    var generation =
        old.isPresent() && keepsSessions(old.get().value(), secret, active)
            ? old.get().value().generation()
            : (Long) of.random().nextLong();
    var key =
        new AccessKey(id, user.account(), user.name(), active, sealed, created, terms, generation);
    var keys = of.directory().keyTable();
    return new Outcome(
        List.of(
            of.directory().identityTable().change(stored, old.isPresent() ? user : with(user, id)),
            old.map(was -> keys.change(was, key)).orElseGet(() -> keys.creation(key))),
        answer);
  }

  private boolean keepsSessions(AccessKey old, String secret, boolean active) {
    return active
        && old.expiration().orElse(Long.MAX_VALUE) > of.now()
        && isSame(old, secret, true, Objects.requireNonNull(old.terms()));
  }

  private static Identity with(Identity user, String id) {
    if (user.accessKeys().size() >= KEYS_MAX) {
      throw IamEnvironment.quota("ImportedAccessKeysPerUser", KEYS_MAX);
    }
    var ids = new ArrayList<>(user.accessKeys());
    ids.add(id);
    return user.withAccessKeys(ids);
  }

  private static boolean isImportedFor(AccessKey key, String account, String user) {
    return key.terms() != null
        && key.account().equals(account)
        && key.user().equalsIgnoreCase(user);
  }

  private boolean isSame(AccessKey key, String secret, boolean active, Terms terms) {
    try {
      var known = of.rootKey().unwrap(AccessKey.purpose(key.id()), key.sealed());
      return MessageDigest.isEqual(known, secret.getBytes(StandardCharsets.UTF_8))
          && key.active() == active
          && terms.equals(key.terms());
    } catch (TamperedException unreadable) {
      return false;
    }
  }

  private static String id(IamParameters parameters) {
    var id = parameters.required("AccessKeyId", 128);
    if (!ID.matcher(id).matches()) {
      throw IamParameters.violated(
          "AccessKeyId",
          "Member must have 3 to 128 characters, no comma or control character, and no space at an"
              + " end");
    }
    if (TEMPORARY.matcher(id).matches()) {
      throw IamParameters.violated(
          "AccessKeyId", "Member must not have the form of temporary credentials");
    }
    return id;
  }

  private static String secret(IamParameters parameters) {
    var secret = parameters.required("SecretAccessKey", 256);
    if (secret.getBytes(StandardCharsets.UTF_8).length < 8) {
      throw IamParameters.violated(
          "SecretAccessKey", "Member must have length greater than or equal to 8");
    }
    return secret;
  }

  private Terms terms(IamParameters parameters) {
    var description = parameters.optional("Description", 1000).orElse("");
    if (description.chars().anyMatch(Character::isISOControl)) {
      throw IamParameters.violated("Description", "Member must have no control characters");
    }
    return new Terms(
        parameters.has("PolicyDocument") ? of.policyDocument(parameters, "PolicyDocument") : null,
        expiration(parameters),
        description);
  }

  private static @Nullable Long expiration(IamParameters parameters) {
    try {
      return parameters
          .optional("Expiration", 64)
          .map(time -> Instant.parse(time).toEpochMilli())
          .orElse(null);
    } catch (DateTimeException | ArithmeticException malformed) {
      throw IamParameters.violated(
          "Expiration", "Member must be a time such as 2030-01-31T00:00:00Z");
    }
  }
}
