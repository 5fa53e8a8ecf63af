package coffer.http.declared;

import static coffer.http.declared.BucketSetting.LIFECYCLE_ROOT;
import static coffer.http.declared.BucketSetting.NOTIFICATIONS_ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.http.s3.operation.S3Operation;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.KeySpec;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.bucket.TransitionMinimum;
import coffer.store.bucket.Versioning;
import coffer.store.event.NotificationConfiguration;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Buckets of both types. Their settings are read from the store, since a policy may deny a GET. */
record DeclaredBuckets(
    RootCalls calls,
    S3Operation s3,
    Buckets buckets,
    DeclaredKeys keys,
    PrincipalBinding principals,
    String region)
    implements Resources {
  private static final String MANAGED_KEY = "alias/aws/s3";
  private static final byte[] NOTHING = {};
  private static final PublicAccessBlock OPEN = new PublicAccessBlock(false, false, false, false);

  @Override
  public Optional<Found> find(Declaration declared) {
    var found = buckets.find(declared.name()).toCompletableFuture().join();
    if (found.filter(bucket -> !bucket.account().equals(declared.account())).isPresent()) {
      throw new Refusal("The bucket belongs to another account.");
    }
    return found.map(this::found);
  }

  private Found found(Bucket bucket) {
    var settings = new HashMap<String, String>();
    for (var setting : BucketSetting.values()) {
      settings.put(setting.setting(), stored(bucket, setting));
    }
    return new Found(bucket.id(), settings);
  }

  private String stored(Bucket bucket, BucketSetting setting) {
    return switch (setting) {
      case ENCRYPTION -> DeclaredEncryption.of(bucket.encryption()).text();
      case VERSIONING ->
          Boolean.toString(bucket.versioning().equals(Optional.of(Versioning.ENABLED)));
      case LIFECYCLE ->
          bucket
              .lifecycle()
              .map(xml -> rules(TransitionMinimum.removeFrom(xml).getBytes(UTF_8), LIFECYCLE_ROOT))
              .orElse("");
      case NOTIFICATIONS -> rules(NotificationConfiguration.of(bucket).xml(), NOTIFICATIONS_ROOT);
      case BLOCK -> {
        var block = bucket.publicAccessBlock().orElse(OPEN);
        yield block.equals(OPEN) || block.equals(PublicAccessBlock.ALL)
            ? Boolean.toString(block.blockPublicPolicy())
            : block.toString();
      }
      case POLICY -> Comparables.ofJson(bucket.policy().map(principals::shownPolicy).orElse(""));
    };
  }

  private static String rules(byte[] xml, String root) {
    var document = XmlElement.parse(xml, root);
    return document.children().isEmpty() ? "" : Comparables.ofXml(document);
  }

  @Override
  public String comparable(Declaration declared, Declaration.Value value) {
    var text = value.text();
    if (text.isEmpty()) {
      return "";
    }
    return switch (BucketSetting.of(value.setting())) {
      case ENCRYPTION -> encryption(declared, text).text();
      case VERSIONING, BLOCK -> text;
      case LIFECYCLE -> declaredRules(LIFECYCLE_ROOT, text);
      case NOTIFICATIONS -> declaredRules(NOTIFICATIONS_ROOT, text);
      case POLICY -> Comparables.ofJson(text);
    };
  }

  /** The block returns whatever new buckets get, so that no removal opens a bucket. */
  @Override
  public Optional<String> usual(Declaration declared, String setting) {
    return Optional.of(
        switch (BucketSetting.of(setting)) {
          case ENCRYPTION, LIFECYCLE, NOTIFICATIONS, POLICY -> "";
          case VERSIONING -> "false";
          case BLOCK -> "true";
        });
  }

  private static String declaredRules(String root, String json) {
    return Refusal.ofS3(() -> rules(CliJson.xml(root, json), root));
  }

  /**
   * S3 accepts any key for a general purpose bucket, so that a misspelt or unsuitable one would
   * fail only the first upload. For a directory bucket it accepts no alias at all.
   */
  private DeclaredEncryption encryption(Declaration declared, String text) {
    var given = DeclaredEncryption.parse(text);
    var name = given.key().orElse(MANAGED_KEY);
    if (name.equals(MANAGED_KEY) || name.endsWith(":" + MANAGED_KEY)) {
      return given;
    }
    var key =
        keys.named(declared.account(), name)
            .orElseThrow(() -> new Refusal("There is no key " + name + "."));
    if (key.spec() != KeySpec.SYMMETRIC_DEFAULT) {
      throw new Refusal("The key " + name + " is not a symmetric encryption key.");
    }
    return BucketNames.kindOf(declared.name()) == BucketKind.DIRECTORY && name.startsWith("alias/")
        ? given.withKey(key.arn())
        : given;
  }

  @Override
  public Optional<String> create(Declaration declared) {
    var xml = XmlWriter.document("CreateBucketConfiguration");
    if (BucketNames.kindOf(declared.name()) == BucketKind.DIRECTORY) {
      xml.open("Location")
          .text("Type", "AvailabilityZone")
          .text("Name", BucketNames.zone(declared.name()))
          .close()
          .open("Bucket")
          .text("DataRedundancy", "SingleAvailabilityZone")
          .text("Type", "Directory");
    } else if (!region.equals("us-east-1")) {
      xml.text("LocationConstraint", region);
    }
    calls.s3(s3, declared, "PUT", "", xml.bytes());
    return Optional.empty();
  }

  @Override
  public void set(Declaration declared, Declaration.Value value) {
    var setting = BucketSetting.of(value.setting());
    var text = value.text();
    if (text.isEmpty() && setting != BucketSetting.NOTIFICATIONS) {
      calls.s3(s3, declared, "DELETE", setting.subresource(), NOTHING);
    } else {
      calls.s3(s3, declared, "PUT", setting.subresource(), body(declared, setting, text));
    }
  }

  private byte[] body(Declaration declared, BucketSetting setting, String text) {
    return switch (setting) {
      case ENCRYPTION -> encryption(declared, text).xml();
      case VERSIONING ->
          XmlWriter.document("VersioningConfiguration")
              .text("Status", Boolean.parseBoolean(text) ? "Enabled" : "Suspended")
              .bytes();
      case LIFECYCLE -> CliJson.xml(LIFECYCLE_ROOT, text);
      case NOTIFICATIONS -> CliJson.xml(NOTIFICATIONS_ROOT, text.isEmpty() ? "{}" : text);
      case BLOCK -> {
        var xml = XmlWriter.document("PublicAccessBlockConfiguration");
        List.of("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets")
            .forEach(flag -> xml.text(flag, text));
        yield xml.bytes();
      }
      case POLICY -> text.getBytes(UTF_8);
    };
  }
}
