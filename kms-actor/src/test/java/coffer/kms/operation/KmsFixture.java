package coffer.kms.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.iam.binding.PrincipalBinding;
import coffer.kms.key.KeyHolds;
import coffer.kms.key.KeyMetadata;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsCallListener;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.RootKeySealer;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.kms.service.KmsLink;
import coffer.kms.service.KmsService;
import coffer.kms.service.MovableClock;
import coffer.leniency.Strictness;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A key service with an in-memory key ring, a controllable clock and a recording listener. */
public final class KmsFixture {
  public static final String ACCOUNT = "000000000000";
  public static final String REGION = "us-east-1";
  public static final Principal ROOT = Principal.root(ACCOUNT);
  private static final KmsCallListener.Origin ORIGIN =
      new KmsCallListener.Origin("127.0.0.1", "test", "request-1", "AKIAEXAMPLE", false);

  public final MemoryKeyRing ring = new MemoryKeyRing();
  public final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  public final SecureRandom random = new SecureRandom();
  public final List<KmsCallListener.Call> heard = Collections.synchronizedList(new ArrayList<>());

  /** What holds keys from now on. */
  public KeyHolds holds = KeyHolds.NONE;

  /** False as in a cluster that has a node of release 0.5.0. */
  public boolean allReadSalts = true;

  public final KmsService service =
      new KmsService(
          KmsEnvironment.of(
                  ring,
                  new RootKeySealer(RootKey.copyOf(new byte[32])),
                  random,
                  clock,
                  REGION,
                  new PrincipalBinding(ring),
                  () -> allReadSalts)
              .with(arns -> holds.find(arns)),
          heard::add,
          KmsLink.DIRECT);

  /** The mode of later calls. */
  public Strictness strictness = Strictness.LENIENT;

  /** Creates a user with an identity policy that allows {@code actions} on all resources. */
  public static Principal user(String name, String... actions) {
    var policies =
        actions.length == 0
            ? List.<PolicyDocument>of()
            : List.of(
                PolicyDocument.parse(
                    """
                    {"Version":"2012-10-17","Statement":[
                      {"Effect":"Allow","Action":["%s"],"Resource":"*"}]}\
                    """
                        .formatted(String.join("\",\"", actions))));
    var arn = "arn:aws:iam::" + ACCOUNT + ":user/" + name;
    return new Principal(Principal.Type.USER, ACCOUNT, arn, "AIDA" + name, name, policies);
  }

  @SuppressWarnings("unchecked")
  public <Q extends KmsRequest, R> R call(Principal caller, Q request) {
    var name = request.getClass().getEnclosingClass().getSimpleName();
    var operation = (KmsOperation<Q, R>) service.operation(name).orElseThrow();
    try {
      return service
          .perform(operation, request, KmsCallContext.direct(caller, ORIGIN, strictness))
          .toCompletableFuture()
          .orTimeout(60, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof KmsException refusal) {
        throw refusal;
      }
      throw e;
    }
  }

  public <R> R call(KmsRequest request) {
    return call(ROOT, request);
  }

  public KmsException refused(KmsException.Code code, Principal caller, KmsRequest request) {
    var refusal = assertThrows(KmsException.class, () -> call(caller, request));
    assertEquals(code, refusal.code(), refusal.getMessage());
    return refusal;
  }

  public KmsException refused(KmsException.Code code, KmsRequest request) {
    return refused(code, ROOT, request);
  }

  /** Creates a symmetric key and returns its ARN. */
  public String key() {
    return key(null, null, null);
  }

  /** Creates a multi-Region key and returns its ARN. */
  public String multiRegionKey() {
    CreateKey.Response made =
        call(
            new CreateKey.Request(
                null, null, null, null, null, null, null, null, true, null, null));
    return made.keyMetadata().arn();
  }

  /** Creates a key without key material, which the client imports, and returns its ARN. */
  public String externalKey(@Nullable String spec, @Nullable String usage) {
    CreateKey.Response made =
        call(
            new CreateKey.Request(
                null, null, usage, null, spec, "EXTERNAL", null, null, null, null, null));
    return made.keyMetadata().arn();
  }

  public KeyMetadata describe(String keyArn) {
    DescribeKey.Response shown = call(new DescribeKey.Request(keyArn, null));
    return shown.keyMetadata();
  }

  public String key(@Nullable String spec, @Nullable String usage, @Nullable String policy) {
    CreateKey.Response made =
        call(
            new CreateKey.Request(
                policy, null, usage, null, spec, null, null, null, null, null, null));
    return made.keyMetadata().arn();
  }

  public byte[] encrypt(String keyId, String plaintext, Map<String, String> context) {
    Encrypt.Response answer = call(encryption(keyId, plaintext.getBytes(), context));
    return answer.ciphertextBlob();
  }

  static Encrypt.Request encryption(
      String keyId, byte[] plaintext, @Nullable Map<String, String> context) {
    return new Encrypt.Request(keyId, plaintext, context, null, null, null);
  }

  public String decrypt(byte[] blob, Map<String, String> context) {
    Decrypt.Response answer = call(decryption(blob, context));
    return new String(answer.plaintext());
  }

  public static Decrypt.Request decryption(byte[] blob, Map<String, String> context) {
    return new Decrypt.Request(blob, context, null, null, null, null, null, null);
  }

  static GenerateDataKey.Request dataKey(
      String keyId, @Nullable Integer bytes, @Nullable String spec) {
    return new GenerateDataKey.Request(keyId, null, bytes, spec, null, null, null);
  }

  /** A request to encrypt one byte. */
  public static Encrypt.Request encryption(String keyId, Map<String, String> context) {
    return encryption(keyId, new byte[1], context);
  }

  public static KmsRequest description(String keyId) {
    return new DescribeKey.Request(keyId, null);
  }

  public static KmsRequest deletion(String keyId) {
    return new ScheduleKeyDeletion.Request(keyId, 7);
  }

  /** Adds a statement to the default key policy. */
  public void allowOrDeny(String keyId, String statement) {
    var account =
        """
        {"Effect":"Allow","Principal":{"AWS":"arn:aws:iam::000000000000:root"},
         "Action":"kms:*","Resource":"*"}\
        """;
    call(
        new PutKeyPolicy.Request(
            keyId, null, "{\"Statement\":[" + account + "," + statement + "]}", null));
  }

  public void disable(String keyArn) {
    call(new DisableKey.Request(keyArn));
  }

  public void rotate(String keyArn) {
    call(new RotateKeyOnDemand.Request(keyArn));
  }

  public void enable(String keyArn) {
    call(new EnableKey.Request(keyArn));
  }

  public void scheduleDeletion(String keyArn) {
    call(new ScheduleKeyDeletion.Request(keyArn, 7));
  }

  public void cancelDeletion(String keyArn) {
    call(new CancelKeyDeletion.Request(keyArn));
  }

  /** The number of recorded calls of an operation. */
  public long count(String operation) {
    return List.copyOf(heard).stream().filter(c -> c.operation().equals(operation)).count();
  }

  static byte[] flipped(byte[] bytes, int at) {
    var changed = Arrays.copyOf(bytes, bytes.length);
    changed[at] ^= 1;
    return changed;
  }
}
