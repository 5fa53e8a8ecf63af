package coffer.http.event.targets;

import coffer.http.event.webhook.Signature;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.operation.IamParameters;
import coffer.store.event.Bound;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Site;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Webhook;
import coffer.store.event.Webhook.Format;
import coffer.store.event.Webhook.Proof;
import coffer.trust.Authorities;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The target that CreateTarget or UpdateTarget asks for. What a call leaves out stays as it was, or
 * has its default. Methods fail with {@link IamException}.
 */
record Definition(IamParameters given, AccountDirectory accounts, TargetSecrets secrets) {
  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]*");
  private static final Pattern WORD = Pattern.compile("[!-~]+");
  private static final Pattern TOKEN = Pattern.compile("[!-~]+( [!-~]+)?");
  private static final Pattern REGION = Pattern.compile("[\\w-]+");
  private static final int SECRET_CHARS_MAX = 4096;
  private static final int AUTHORITIES_CHARS_MAX = 32 * 1024;
  private static final int ACCOUNTS_MAX = 100;
  private static final int OWNERS_MAX = 1000;
  private static final int OWNERS_CHARS_MAX = 32 * 1024;
  private static final long BYTES_MAX = 1L << 40;

  Webhook webhook(Optional<Webhook> was) {
    refuse("webhook", "AccessKeyId", "BytesPerSecond", "Encryption", "Owners", "Region");
    var name = name();
    var url = endpoint(was.map(Webhook::url));
    var proof =
        choice("Authentication", Proof.values(), was.map(Webhook::proof).orElse(Proof.NONE));
    byte[] sealed = null;
    if (given.has("Authentication") && proof != Proof.NONE) {
      sealed = secrets.seal(Webhook.KIND + name, secret(proof));
    } else if (given.has("Secret")) {
      throw invalid("A secret needs the authentication token or signature.");
    } else if (proof != Proof.NONE) {
      sealed = keptSecret(was.orElseThrow(), was.orElseThrow().url(), url);
    }
    return new Webhook(
        name,
        url,
        choice("Format", Format.values(), was.map(Webhook::format).orElse(Format.AWS)),
        proof,
        sealed,
        authorities(was, url),
        given.number("Concurrency", was.map(Webhook::concurrency).orElse(16), 1, 128),
        given.number("TimeoutSeconds", was.map(Webhook::timeoutSeconds).orElse(10), 1, 300),
        admitted(was),
        bound(was));
  }

  Site site(Optional<Site> was) {
    refuse("site", "Authentication", "Concurrency", "Format", "TimeoutSeconds");
    var name = name();
    var url = endpoint(was.map(Site::endpoint));
    if (url.getRawPath().length() > 1 || url.getRawQuery() != null) {
      throw invalid("The URL of a site must have only a scheme, a host and a port.");
    }
    boolean newKey = was.isEmpty() || given.has("AccessKeyId") || given.has("Secret");
    if (newKey && !(given.has("AccessKeyId") && given.has("Secret"))) {
      throw invalid("A site needs an access key ID together with its secret.");
    }
    return new Site(
        name,
        Endpoints.origin(url),
        given.has("Region")
            ? text("Region", 64, REGION, "letters, digits and hyphens")
            : was.map(Site::region).orElse("us-east-1"),
        newKey ? word("AccessKeyId", 128) : was.orElseThrow().accessKeyId(),
        newKey
            ? secrets.seal(Site.KIND + name, word("Secret", SECRET_CHARS_MAX))
            : keptSecret(was.orElseThrow(), was.orElseThrow().endpoint(), url),
        authorities(was, url),
        number("BytesPerSecond", was.map(Site::bytesPerSecond).orElse(0L), 0, BYTES_MAX),
        admitted(was),
        bound(was),
        given
            .oneOf(
                "Encryption",
                encryption(was.map(Site::requiresEncryption).orElse(true)),
                List.of("preferred", "required"))
            .equals("required"),
        owners(was.map(Site::owners).orElse(Map.of())));
  }

  static String encryption(boolean isRequired) {
    return isRequired ? "required" : "preferred";
  }

  /** The pairs that are given change those that the site has; one without an account is removed. */
  private Map<String, String> owners(Map<String, String> was) {
    var owners = new HashMap<>(was);
    for (var pair :
        given
            .optional("Owners", OWNERS_CHARS_MAX)
            .map(text -> text.split(",", -1))
            .orElse(new String[0])) {
      var parts = pair.strip().split("=", -1);
      if (parts.length != 2 || !TargetOperations.BUCKET.matcher(parts[0]).matches()) {
        throw invalid(
            "Owners must be pairs BUCKET=ACCOUNT between commas; * stands for all accounts.");
      }
      if (parts[1].isEmpty()) {
        owners.remove(parts[0]);
      } else {
        owners.put(parts[0], account(parts[1]));
      }
    }
    if (owners.size() > OWNERS_MAX) {
      throw invalid("A site names the owners of at most " + OWNERS_MAX + " buckets.");
    }
    return owners;
  }

  private String name() {
    return text("Name", 64, NAME, "letters, digits, _, . and -, and not begin with . or -");
  }

  private URI endpoint(Optional<URI> was) {
    return was.isPresent() && !given.has("Endpoint")
        ? was.get()
        : Endpoints.parse(given.required("Endpoint", 2048), given.flag("AllowHttp"));
  }

  private String secret(Proof proof) {
    if (!given.has("Secret")) {
      throw invalid("The authentication " + lowerCase(proof) + " needs a secret.");
    }
    var secret = text("Secret", SECRET_CHARS_MAX, TOKEN, "one or two words of printable ASCII");
    if (proof == Proof.SIGNATURE && Signature.withKey(secret).isEmpty()) {
      throw invalid("A signing key must be whsec_ and 24 to 64 bytes in base64.");
    }
    return secret;
  }

  /** Otherwise whoever may update a target could have its secret sent to a host of their own. */
  private static byte[] keptSecret(OperatorTarget was, URI from, URI to) {
    var sealed = was.sealed();
    if (sealed == null || !Endpoints.origin(from).equals(Endpoints.origin(to))) {
      throw invalid("Another scheme, host or port needs the credentials again.");
    }
    return sealed;
  }

  private @Nullable String authorities(Optional<? extends OperatorTarget> was, URI url) {
    var pem = given.optional("Authorities", AUTHORITIES_CHARS_MAX);
    if (pem.isEmpty()) {
      return was.map(OperatorTarget::authorities).orElse(null);
    }
    if (pem.get().isEmpty()) {
      return null;
    }
    if (pem.get().contains("PRIVATE KEY") || Authorities.ofTarget(pem.get()).isEmpty()) {
      throw invalid("The authorities must be certificates in PEM, without a private key.");
    }
    if (!url.getScheme().equals("https")) {
      throw invalid("Authorities need a URL with https.");
    }
    return pem.get();
  }

  private List<String> admitted(Optional<? extends OperatorTarget> was) {
    if (!given.has("Accounts")) {
      return was.map(OperatorTarget::accounts).orElse(List.of(accounts.operator()));
    }
    var names = given.required("Accounts", 64 * ACCOUNTS_MAX).split(",", -1);
    if (names.length > ACCOUNTS_MAX) {
      throw invalid("A target names at most " + ACCOUNTS_MAX + " accounts; * stands for all.");
    }
    return Stream.of(names).map(String::strip).map(this::account).distinct().sorted().toList();
  }

  private String account(String idOrName) {
    if (!idOrName.matches("\\*|[\\w-]+")) {
      throw invalid("Accounts must be IDs or names between commas, or *.");
    }
    var id = accounts.named(idOrName).orElse(idOrName);
    if (!id.equals(OperatorTarget.EVERY_ACCOUNT) && accounts.existing(id).isEmpty()) {
      throw new IamException(Code.NoSuchEntity, "The account " + id + " cannot be found.");
    }
    return id;
  }

  private Bound bound(Optional<? extends OperatorTarget> was) {
    if (!given.has("MaxBytes")) {
      return was.map(old -> old.bound().ofOperatorTarget()).orElse(Bound.NONE);
    }
    return given.required("MaxBytes", 32).equals("0")
        ? Bound.NONE
        : Bound.ofBytes(number("MaxBytes", 0, 1024, BYTES_MAX));
  }

  private long number(String name, long otherwise, long min, long max) {
    var text = given.optional(name).orElse(Long.toString(otherwise));
    long value = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (value < min || value > max) {
      throw IamParameters.violated(name, "Member must be an integer from " + min + " to " + max);
    }
    return value;
  }

  private String word(String name, int charsMax) {
    return text(name, charsMax, WORD, "printable ASCII without spaces");
  }

  private String text(String name, int charsMax, Pattern form, String expected) {
    var text = given.required(name, charsMax);
    if (!form.matcher(text).matches()) {
      throw IamParameters.violated(name, "Member must be " + expected);
    }
    return text;
  }

  private <E extends Enum<E>> E choice(String name, E[] choices, E otherwise) {
    var words = Stream.of(choices).map(Definition::lowerCase).toList();
    return choices[words.indexOf(given.oneOf(name, lowerCase(otherwise), words))];
  }

  static String lowerCase(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT);
  }

  private void refuse(String kind, String... names) {
    for (var name : names) {
      if (given.has(name)) {
        throw invalid("A " + kind + " has no setting " + name + ".");
      }
    }
  }

  private static IamException invalid(String message) {
    return new IamException(Code.InvalidInput, message);
  }
}
