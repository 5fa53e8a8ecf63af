package coffer.node.config;

import coffer.http.declared.BucketSetting;
import coffer.http.declared.Declaration;
import coffer.http.declared.Declaration.Kind;
import coffer.http.declared.Declaration.Value;
import coffer.http.declared.Declarations;
import coffer.http.declared.DeclaredEncryption;
import coffer.http.declared.KeySetting;
import coffer.http.declared.Refusal;
import coffer.kms.key.AliasRules;
import coffer.kms.key.KmsException;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys, queues and buckets that the configuration file and the environment declare. */
final class DeclarationSettings {
  static final String KEYS = "kms-keys";
  static final String QUEUES = "queues";
  static final String BUCKETS = "buckets";
  static final String VARIABLE = "COFFER_BUCKETS";

  private static final int EACH_MAX = 1000;
  private static final int ROTATION_DAYS_MAX = 2560;
  private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
  private static final String ACCOUNT = "account";
  private static final String NAME = "name";
  private static final String ALIAS = "alias";
  private static final String POLICY = "policy";
  private static final String ATTRIBUTES = "attributes";
  private static final Set<String> OF_ENCRYPTION = Set.of("algorithm", "key", "bucket-key");
  private static final Set<String> ALGORITHMS = Set.of("AES256", "aws:kms", "aws:kms:dsse");

  private final boolean s3;
  private final String region;
  private final String rootAccount;

  private DeclarationSettings(boolean s3, String region, String rootAccount) {
    this.s3 = s3;
    this.region = region;
    this.rootAccount = rootAccount;
  }

  /** A declaration in braces, or only its name. */
  private record Entry(Setting name, Optional<Section> section) {
    static Entry of(Setting setting, String naming, Stream<String> settings) {
      if (!(setting.value() instanceof ConfigObject)) {
        return new Entry(setting, Optional.empty());
      }
      var known = Stream.concat(Stream.of(naming, ACCOUNT), settings).collect(Collectors.toSet());
      var section = Section.in(setting, known);
      return new Entry(section.require(naming), Optional.of(section));
    }

    Optional<Setting> find(String setting) {
      return section.flatMap(own -> own.find(setting));
    }
  }

  /**
   * @throws StartException with the line of an invalid declaration
   */
  static Declarations of(
      SettingsFile file, Environment environment, boolean s3, String region, String rootAccount) {
    var reader = new DeclarationSettings(s3, region, rootAccount);
    var buckets = new ArrayList<>(reader.all(entries(file, BUCKETS), reader::bucket));
    var inFile = buckets.stream().map(Declaration::name).collect(Collectors.toSet());
    var plain =
        environment.text(VARIABLE).stream()
            .flatMap(SEPARATOR::splitAsStream)
            .filter(name -> !name.isEmpty() && !inFile.contains(name))
            .distinct()
            .map(name -> Setting.ofVariable(VARIABLE, name));
    buckets.addAll(reader.all(plain.toList(), reader::bucket));
    return new Declarations(
        reader.all(entries(file, KEYS), reader::key),
        reader.all(entries(file, QUEUES), reader::queue),
        buckets);
  }

  private static List<Setting> entries(SettingsFile file, String name) {
    return file.find(name).map(Setting::list).orElse(List.of());
  }

  private List<Declaration> all(List<Setting> entries, Function<Setting, Declaration> read) {
    if (entries.size() > EACH_MAX) {
      throw entries.get(EACH_MAX).invalid("at most " + EACH_MAX + " declarations");
    }
    var all = new ArrayList<Declaration>();
    var names = new HashSet<String>();
    for (var entry : entries) {
      var declared = read.apply(entry);
      var where = declared.place() + ": " + declared.title();
      if (!s3 && declared.kind() != Kind.KEY) {
        throw new StartException(where + ": a node with s3 = false can declare only keys");
      }
      if (!names.add(
          (declared.kind() == Kind.BUCKET ? "" : declared.account()) + declared.name())) {
        throw new StartException(where + " is declared twice");
      }
      all.add(declared);
    }
    return all;
  }

  private Declaration key(Setting setting) {
    var entry =
        Entry.of(setting, ALIAS, Arrays.stream(KeySetting.values()).map(KeySetting::setting));
    try {
      AliasRules.requireNotReserved(AliasRules.newName(entry.name().text()));
    } catch (KmsException wrong) {
      throw entry
          .name()
          .invalid("alias/ and up to 250 letters, digits and /_-, but not alias/aws/");
    }
    var values = new ArrayList<Value>();
    for (var one : KeySetting.values()) {
      entry
          .find(one.setting())
          .ifPresent(given -> values.add(value(one.setting(), text(one, given), given)));
    }
    return declaration(Kind.KEY, entry, values);
  }

  private static String text(KeySetting setting, Setting given) {
    return switch (setting) {
      case SPEC, USAGE, DESCRIPTION -> given.text();
      case ROTATION -> Integer.toString(given.number(0, ROTATION_DAYS_MAX));
      case POLICY -> given.document();
    };
  }

  private Declaration queue(Setting setting) {
    var entry = Entry.of(setting, NAME, Stream.of(ATTRIBUTES, POLICY));
    var values = new ArrayList<Value>();
    entry.find(ATTRIBUTES).ifPresent(attributes -> values.addAll(attributes(attributes)));
    entry.find(POLICY).ifPresent(given -> values.add(value("Policy", orNone(given), given)));
    return declaration(Kind.QUEUE, entry, values);
  }

  /** SQS says which names are valid. */
  private static List<Value> attributes(Setting setting) {
    var names =
        new TreeSet<String>(setting.value() instanceof ConfigObject all ? all.keySet() : Set.of());
    var section = Section.in(setting, names);
    if (names.contains("Policy")) {
      throw section.require("Policy").invalid("it as policy, beside attributes");
    }
    return names.stream()
        .map(name -> value(name, section.require(name).text(), section.require(name)))
        .toList();
  }

  private Declaration bucket(Setting setting) {
    var entry =
        Entry.of(setting, NAME, Arrays.stream(BucketSetting.values()).map(BucketSetting::setting));
    var name = entry.name().text();
    if (!BucketNames.valid(name)) {
      throw entry
          .name()
          .invalid(
              "a bucket name that S3 allows: 3 to 63 lower-case letters, digits, dots and hyphens,"
                  + " or NAME--ZONE--x-s3");
    }
    var values = new ArrayList<Value>();
    for (var one : BucketSetting.values()) {
      entry.find(one.setting()).ifPresent(given -> values.add(checked(entry, one, given)));
    }
    return declaration(Kind.BUCKET, entry, values);
  }

  private Value checked(Entry bucket, BucketSetting setting, Setting given) {
    var name = bucket.name().text();
    var text =
        switch (setting) {
          case ENCRYPTION -> encryption(name, given).text();
          case VERSIONING, BLOCK -> Boolean.toString(given.flag());
          case LIFECYCLE, NOTIFICATIONS, POLICY -> orNone(given);
        };
    if (setting == BucketSetting.LIFECYCLE) {
      // Each rule is checked alone first, so that its mistake has its own line.
      for (var rule : rules(given)) {
        check(bucket, setting, rule, "{\"Rules\":[" + rule.json() + "]}");
      }
    }
    check(bucket, setting, given, text);
    return value(setting.setting(), text, given);
  }

  private static List<Setting> rules(Setting lifecycle) {
    return lifecycle.value() instanceof ConfigObject members
            && members.get("Rules") instanceof ConfigList rules
        ? new Setting(lifecycle.name(), rules).list()
        : List.of();
  }

  private void check(Entry bucket, BucketSetting setting, Setting given, String text) {
    var name = bucket.name().text();
    try {
      setting.check(name, account(bucket), region, text);
    } catch (Refusal wrong) {
      throw new StartException(
          "%s: bucket %s: %s: %s"
              .formatted(
                  given.placeOf(wrong.sentence()), name, setting.setting(), wrong.sentence()));
    }
  }

  private static DeclaredEncryption encryption(String bucket, Setting setting) {
    var section = Section.in(setting, OF_ENCRYPTION);
    var key = section.find("key").map(Setting::text);
    var given = section.find("algorithm");
    var algorithm = given.map(Setting::text).orElse(key.isPresent() ? "aws:kms" : "AES256");
    if (!ALGORITHMS.contains(algorithm)) {
      throw given.orElseThrow().invalid("AES256, \"aws:kms\" or \"aws:kms:dsse\"");
    }
    // Directory buckets always use bucket keys with KMS.
    boolean usual = BucketNames.kindOf(bucket) == BucketKind.DIRECTORY && key.isPresent();
    return new DeclaredEncryption(
        algorithm, key, section.find("bucket-key").map(Setting::flag).orElse(usual));
  }

  private static String orNone(Setting document) {
    return document.isText("none") ? "" : document.document();
  }

  private static Value value(String setting, String text, Setting given) {
    return new Value(setting, text, given.place());
  }

  private Declaration declaration(Kind kind, Entry entry, List<Value> values) {
    return new Declaration(kind, account(entry), entry.name().text(), entry.name().place(), values);
  }

  private String account(Entry entry) {
    return entry.find(ACCOUNT).map(AccountSettings::id).orElse(rootAccount);
  }
}
