package coffer.node.config;

import coffer.kms.rootkey.OutsideSeal;
import coffer.kms.rootkey.WrappingKey;
import coffer.node.config.seal.CommandKey;
import coffer.node.config.seal.KmsKey;
import coffer.node.config.seal.Pkcs11Key;
import coffer.node.config.seal.RefusedPins;
import coffer.node.config.seal.Secret;
import coffer.node.config.seal.TransitKey;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The group {@code root-key-seal} of the configuration file, which has one of the groups {@code
 * pkcs11}, {@code transit}, {@code kms} and {@code command}.
 */
final class SealSettings {
  private static final Set<String> KINDS = Set.of("pkcs11", "transit", "kms", "command");
  private static final Set<String> PKCS11 = Set.of("module", "slot", "key", "pin-file");
  private static final Set<String> TRANSIT =
      Set.of("url", "mount", "key", "token-file", "namespace", "ca-file", ServiceUrl.ALLOW_HTTP);
  private static final Set<String> KMS =
      Set.of("url", "region", "key", "credentials-file", "ca-file", ServiceUrl.ALLOW_HTTP);
  private static final Set<String> COMMAND = Set.of("seal", "unseal", "timeout");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

  /** The names of all settings of the group. */
  static final Set<String> NAMES =
      Stream.of(KINDS, PKCS11, TRANSIT, KMS, COMMAND)
          .flatMap(Set::stream)
          .collect(Collectors.toUnmodifiableSet());

  private final Environment environment;
  private final HostFolder host;

  private SealSettings(Environment environment, HostFolder host) {
    this.host = host;
    this.environment = environment;
  }

  /**
   * Returns the configured seal, which is not contacted yet.
   *
   * @throws StartException for invalid settings
   */
  static OutsideSeal seal(Setting group, Environment environment, HostFolder host) {
    var kinds = Section.in(group, KINDS);
    var chosen = KINDS.stream().sorted().flatMap(kind -> kinds.find(kind).stream()).toList();
    if (chosen.size() != 1) {
      throw group.invalid("one of pkcs11, transit, kms and command");
    }
    var settings = new SealSettings(environment, host);
    var one = chosen.getFirst();
    return new OutsideSeal(
        switch (one.name().substring(one.name().indexOf('.') + 1)) {
          case "pkcs11" -> settings.pkcs11(Section.in(one, PKCS11));
          case "transit" -> settings.transit(Section.in(one, TRANSIT));
          case "command" -> settings.command(Section.in(one, COMMAND));
          default -> settings.kms(Section.in(one, KMS));
        });
  }

  private WrappingKey pkcs11(Section pkcs11) {
    return new Pkcs11Key(
        new Pkcs11Key.Settings(
            path(pkcs11.require("module")),
            pkcs11.find("slot").map(SealSettings::slot).orElse(OptionalLong.empty()),
            text(pkcs11.require("key")),
            secret(pkcs11, "pin-file", "COFFER_SEAL_PIN")),
        new RefusedPins(this::lastingRefusals));
  }

  private Path refusals() {
    return host.create(host.path().resolve(RefusedPins.FOLDER));
  }

  /** Each new container would try the PIN again if the record ended with the last one. */
  private Path lastingRefusals() {
    ContainerVolumes.requireOfThisProcess(host.path(), List.of(), "the record of refused PINs");
    return refusals();
  }

  private WrappingKey command(Section command) {
    return new CommandKey(
        new CommandKey.Settings(
            words(command.require("seal")),
            words(command.require("unseal")),
            command.find("timeout").map(SealSettings::timeout).orElse(TIMEOUT),
            environment.variables()),
        new RefusedPins(this::refusals));
  }

  private static List<String> words(Setting setting) {
    var words = setting.list().stream().map(Setting::text).toList();
    if (words.isEmpty() || words.getFirst().isBlank()) {
      throw setting.invalid("a program and its arguments, for example [clevis, decrypt]");
    }
    return words;
  }

  private static Duration timeout(Setting setting) {
    var timeout = setting.duration();
    if (timeout.toMillis() < 1 || timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw setting.invalid("a positive duration of at most 5m");
    }
    return timeout;
  }

  /** An unsigned number of 64 bits. Tools print it in decimal or in hex. */
  private static OptionalLong slot(Setting setting) {
    var text = setting.text();
    try {
      return OptionalLong.of(
          text.startsWith("0x")
              ? Long.parseUnsignedLong(text.substring(2), 16)
              : Long.parseUnsignedLong(text));
    } catch (NumberFormatException notOne) {
      throw setting.invalid("the id of a slot, such as 1 or 0x1f, of up to 64 bits");
    }
  }

  private WrappingKey transit(Section transit) {
    return new TransitKey(
        new TransitKey.Settings(
            url(transit, transit.require("url")),
            transit.find("mount").map(SealSettings::text).orElse("transit"),
            text(transit.require("key")),
            secret(transit, "token-file", "COFFER_SEAL_TOKEN"),
            transit.find("namespace").map(Setting::text).filter(name -> !name.isEmpty()),
            file(transit, "ca-file")));
  }

  private WrappingKey kms(Section kms) {
    var region = text(kms.require("region"));
    var domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
    return new KmsKey(
        new KmsKey.Settings(
            kms.find("url")
                .map(url -> url(kms, url))
                .orElseGet(() -> URI.create("https://kms." + region + "." + domain)),
            region,
            text(kms.require("key")),
            file(kms, "credentials-file"),
            environment.variables(),
            file(kms, "ca-file")));
  }

  private Secret secret(Section group, String setting, String variable) {
    return Secret.of(setting, file(group, setting), variable, environment.secret(variable));
  }

  private static Optional<Path> file(Section group, String name) {
    return group.find(name).map(SealSettings::path);
  }

  private static Path path(Setting setting) {
    text(setting);
    return setting.path().toAbsolutePath();
  }

  private static String text(Setting setting) {
    if (setting.text().isBlank()) {
      throw setting.invalid("a string");
    }
    return setting.text();
  }

  private static URI url(Section group, Setting setting) {
    try {
      var url = URI.create(setting.text());
      if (url.getHost() != null
          && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
        return ServiceUrl.requireEncrypted(url, setting, group);
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below.
    }
    throw setting.invalid("a URL, for example https://vault.example.org:8200");
  }
}
