package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.directory.AccountHost;
import coffer.iam.directory.ConfiguredUser;
import coffer.iam.directory.IamDirectory;
import coffer.iam.record.Identity.Kind;
import coffer.kms.key.KmsCallListener.Origin;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** The IAM service on a key ring in memory, with the user {@code fixed} of a configuration file. */
public final class IamFixture {
  public static final String ACCOUNT = "000000000000";
  public static final Principal ROOT = Principal.root(ACCOUNT);

  public final MemoryKeyRing ring;
  public final IamService iam;

  public IamFixture() {
    this(new MemoryKeyRing());
  }

  public IamFixture(MemoryKeyRing ring) {
    this(ring, new AccountDirectory(ring, ACCOUNT, Set.of(ACCOUNT), AccountHost.ALONE));
  }

  IamFixture(MemoryKeyRing ring, AccountDirectory accounts) {
    this.ring = ring;
    this.iam =
        new IamService(
            ring,
            new IamDirectory(
                ring,
                List.of(new ConfiguredUser(ACCOUNT, "fixed", "AIDAfixed", List.of(), List.of())),
                accounts),
            RootKey.copyOf(new byte[32]),
            policy -> {},
            new SecureRandom(),
            Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC),
            "us-east-1",
            IamHosts.withoutS3(new KeyImportHost(ACCOUNT, "of-file"::equals)));
  }

  public Fields call(Principal caller, String name, String... parameters) {
    var values = new HashMap<String, String>();
    for (int at = 0; at < parameters.length; at += 2) {
      values.put(parameters[at], parameters[at + 1]);
    }
    var call =
        new IamCall(
            caller, new IamParameters(values), new Origin("127.0.0.1", "test", "id", "AKID", true));
    return iam.perform(iam.operation(name).orElseThrow(), call).toCompletableFuture().join();
  }

  public Fields call(String name, String... parameters) {
    return call(ROOT, name, parameters);
  }

  public Code refused(String name, String... parameters) {
    return refused(ROOT, name, parameters);
  }

  public Code refused(Principal caller, String name, String... parameters) {
    try {
      call(caller, name, parameters);
    } catch (IamException refused) {
      return refused.code();
    } catch (CompletionException failed) {
      return ((IamException) StageFailure.cause(failed)).code();
    }
    throw new AssertionError(name + " was not refused");
  }

  public Principal user(String name) {
    return iam.principals()
        .user(iam.directory().identity(Kind.USER, ACCOUNT, name).orElseThrow().value());
  }

  public static Object value(Fields answer, String name) {
    return Objects.requireNonNull(answer.values().get(name), name);
  }

  public static Fields structure(Fields answer, String name) {
    return (Fields) value(answer, name);
  }

  public static String text(Fields answer, String name) {
    return value(answer, name).toString();
  }

  public String policy(String name, String json) {
    var made = call("CreatePolicy", "PolicyName", name, "PolicyDocument", json);
    return text(structure(made, "Policy"), "Arn");
  }

  /** Creates a user, and returns its unique ID. */
  public String createUser(String name) {
    return text(structure(call("CreateUser", "UserName", name), "User"), "UserId");
  }

  /** Deletes a user and creates another of the same name, whose unique ID it returns. */
  public String recreateUser(String name) {
    call("DeleteUser", "UserName", name);
    return createUser(name);
  }

  public static String arn(String resource) {
    return "arn:aws:iam::" + ACCOUNT + ":" + resource;
  }

  /** A policy of statements that are written with single quotes. */
  public static String document(String... statements) {
    return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
        .replace('\'', '"');
  }

  /** The members of a list in an answer. */
  public static List<Fields> structures(Fields answer, String list) {
    return ((List<?>) value(answer, list)).stream().map(Fields.class::cast).toList();
  }
}
