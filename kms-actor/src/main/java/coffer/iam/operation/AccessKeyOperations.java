package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.record.AccessKey;
import coffer.iam.record.AccessKey.Terms;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Kind;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.Stored;
import coffer.kms.rootkey.RootKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The access keys of users. */
final class AccessKeyOperations {
  private static final Area AREA = Area.ACCESS_KEYS;
  static final int KEYS_MAX = 2;

  /** 40 characters in base64. */
  private static final int SECRET_BYTES = 30;

  private final IamEnvironment of;

  private AccessKeyOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new AccessKeyOperations(of);
    var about = of.aboutUserOrCaller();
    table.add(new IamOperation("CreateAccessKey", AREA, about, operations::create));
    table.add(new IamOperation("UpdateAccessKey", AREA, about, operations::update));
    table.add(new IamOperation("DeleteAccessKey", AREA, about, operations::delete));
    table.add(new IamOperation("ListAccessKeys", AREA, about, operations::list));
    table.add(
        new IamOperation(
            "GetAccessKeyLastUsed", AREA, operations::userOfKey, operations::lastUsed));
  }

  /** Encrypts a secret access key for storage. */
  static byte[] seal(RootKey rootKey, String accessKeyId, String secret) {
    return rootKey.wrap(AccessKey.purpose(accessKeyId), secret.getBytes(StandardCharsets.UTF_8));
  }

  private Outcome create(IamCall call) {
    var stored = of.userOrCaller(call);
    var user = stored.value();
    var ids = new ArrayList<>(user.accessKeys());
    if (ids.stream().filter(id -> !isImported(id)).count() >= KEYS_MAX) {
      throw IamEnvironment.quota("AccessKeysPerUser", KEYS_MAX);
    }
    var bytes = new byte[SECRET_BYTES];
    of.random().nextBytes(bytes);
    var secret = Base64.getEncoder().encodeToString(bytes);
    var id = of.newId("AKIA", 20);
    long now = of.now();
    var key =
        new AccessKey(id, user.account(), user.name(), true, seal(of.rootKey(), id, secret), now);
    ids.add(id);
    return new Outcome(
        List.of(
            of.directory().identityTable().change(stored, user.withAccessKeys(ids)),
            of.directory().keyTable().creation(key)),
        new Fields().with("AccessKey", shown(key).with("SecretAccessKey", secret)));
  }

  private boolean isImported(String id) {
    return of.directory().accessKey(id).filter(key -> key.value().terms() != null).isPresent();
  }

  private static Fields shown(AccessKey key) {
    var terms = Optional.ofNullable(key.terms());
    return new Fields()
        .with("UserName", key.user())
        .with("AccessKeyId", key.id())
        .with("Status", key.active() ? "Active" : "Inactive")
        .time("CreateDate", key.createdMillis())
        .with("Imported", terms.map(present -> true))
        .with("Description", terms.map(Terms::description).filter(text -> !text.isEmpty()))
        .with("Expiration", key.expiration().map(Instant::ofEpochMilli))
        .with("PolicyDocument", key.policy().map(Descriptions::encoded));
  }

  private Stored<AccessKey> key(IamCall call, Identity user) {
    var id = call.parameters().required("AccessKeyId", 128);
    return of.directory()
        .accessKey(id)
        .filter(found -> user.accessKeys().contains(id))
        .orElseThrow(() -> noKey(id));
  }

  private static IamException noKey(String id) {
    return new IamException(
        Code.NoSuchEntity, "The Access Key with id " + id + " cannot be found.");
  }

  private Outcome update(IamCall call) {
    var user = of.userOrCaller(call);
    var status =
        call.parameters().oneOf("Status", "", List.of("Active", "Inactive")).equals("Active");
    // A user of the configuration file is refused here.
    var held = of.directory().identityTable().change(user, user.value());
    var key = key(call, user.value());
    var changed = status ? key.value() : key.value().inGeneration(of.random().nextLong());
    return Outcome.write(held, of.directory().keyTable().change(key, changed.with(status)));
  }

  private Outcome delete(IamCall call) {
    var stored = of.userOrCaller(call);
    var user = stored.value();
    var ids = new ArrayList<>(user.accessKeys());
    ids.remove(call.parameters().required("AccessKeyId", 128));
    var writes = new ArrayList<Write>();
    writes.add(of.directory().identityTable().change(stored, user.withAccessKeys(ids)));
    var key = key(call, user);
    writes.add(of.directory().keyTable().removal(key));
    of.directory().useRemoval(key.value().id()).ifPresent(writes::add);
    return new Outcome(writes, new Fields());
  }

  private Outcome list(IamCall call) {
    var user = of.userOrCaller(call).value();
    var keys = user.accessKeys().stream().sorted().toList();
    return Outcome.answer(
        Pages.add(
            new Fields(),
            "AccessKeyMetadata",
            call.parameters(),
            keys,
            // Pages ignore case, and imported IDs may differ in nothing else.
            id -> HexFormat.of().formatHex(id.getBytes(StandardCharsets.UTF_8)),
            id ->
                of.directory()
                    .accessKey(id)
                    .map(key -> shown(key.value()))
                    .orElseGet(() -> configured(id, user))));
  }

  /** The access key of a user of the configuration file. */
  private static Fields configured(String id, Identity user) {
    return new Fields()
        .with("UserName", user.name())
        .with("AccessKeyId", id)
        .with("Status", "Active")
        .time("CreateDate", user.createdMillis());
  }

  private Target userOfKey(IamCall call) {
    return of.directory()
        .accessKey(call.parameters().required("AccessKeyId", 128))
        .filter(key -> key.value().account().equals(call.account()))
        .map(key -> of.about(Kind.USER, key.value().user(), call))
        .orElse(Target.ACCOUNT);
  }

  private Outcome lastUsed(IamCall call) {
    var id = call.parameters().required("AccessKeyId", 128);
    var key =
        of.directory()
            .accessKey(id)
            .filter(found -> found.value().account().equals(call.account()))
            .orElseThrow(() -> noKey(id));
    var use = of.directory().use(id);
    var shown =
        use.map(
                last ->
                    new Fields()
                        .time("LastUsedDate", last.usedMillis())
                        .with("ServiceName", last.service())
                        .with("Region", last.region()))
            .orElseGet(() -> new Fields().with("ServiceName", "N/A").with("Region", "N/A"));
    return Outcome.answer(
        new Fields().with("UserName", key.value().user()).with("AccessKeyLastUsed", shown));
  }
}
