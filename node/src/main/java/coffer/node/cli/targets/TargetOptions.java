package coffer.node.cli.targets;

import coffer.http.event.webhook.Signature;
import coffer.node.config.Quantities;
import coffer.node.config.SecretFile;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings of a target on the command line. The server checks them. */
final class TargetOptions {
  /** Not an option, which the list of processes would show. */
  static final String SECRET = "COFFER_TARGET_SECRET";

  private static final String NONE = "none";
  private static final int KEY_BYTES = 32;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "the address of the target; required for add")
  private @Nullable String url;

  @Option(names = "--allow-http", description = "allows a URL without TLS to another host")
  private boolean allowHttp;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "the certificate authorities to trust, in PEM, or none for Java's")
  private @Nullable Path authorities;

  @Option(
      names = "--accounts",
      paramLabel = "LIST",
      description = "who may use it: IDs or names between commas, or * (default: the operator)")
  private @Nullable String accounts;

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "the token, signing key or secret access key, - for the standard input; or set " + SECRET)
  private @Nullable Path secretFile;

  @Option(names = "--format", paramLabel = "NAME", description = "webhook: aws (default) or minio")
  private @Nullable String format;

  @Option(
      names = "--auth",
      paramLabel = "NAME",
      description = "webhook: none (default), token, or signature, whose key can be generated")
  private @Nullable String authentication;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "webhook: requests at a time (default: 16)")
  private @Nullable String concurrency;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "webhook: for one request (default: 10s)")
  private @Nullable String timeout;

  @Option(names = "--access-key", paramLabel = "ID", description = "site: the access key ID there")
  private @Nullable String accessKey;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "site: its region (default: us-east-1)")
  private @Nullable String region;

  @Option(
      names = "--rate",
      paramLabel = "SIZE",
      description = "site: bytes per second, for example 50MiB, or none (default)")
  private @Nullable String rate;

  @Option(
      names = "--encryption",
      paramLabel = "NAME",
      description = "site: required (default), or preferred to allow unencrypted replicas")
  private @Nullable String encryption;

  @Option(
      names = "--owners",
      paramLabel = "LIST",
      description =
          "site: who may replicate to a bucket there, as BUCKET=ACCOUNT or BUCKET=* between commas"
              + " (default: the first account that names it)")
  private @Nullable String owners;

  @Option(
      names = "--max-bytes",
      paramLabel = "SIZE",
      description = "the backlog at which writes are refused, or none (default)")
  private @Nullable String maxBytes;

  /** The options that were given, as parameters of the API. */
  Map<String, String> parameters() {
    var all = new HashMap<String, String>();
    put(all, "Endpoint", url, text -> text);
    put(all, "AllowHttp", allowHttp ? true : null, flag -> flag);
    put(
        all,
        "Authorities",
        authorities,
        file -> file.toString().equals(NONE) ? "" : read("--ca", file));
    put(all, "Accounts", accounts, text -> text);
    put(all, "Secret", secretFile, file -> read("--secret-file", file));
    put(all, "Format", format, text -> text);
    put(all, "Authentication", authentication, text -> text);
    put(all, "Concurrency", concurrency, text -> text);
    put(all, "TimeoutSeconds", timeout, text -> Quantities.duration("--timeout", text).toSeconds());
    put(all, "AccessKeyId", accessKey, text -> text);
    put(all, "Region", region, text -> text);
    put(all, "BytesPerSecond", rate, TargetOptions::bytesPerSecond);
    put(all, "Encryption", encryption, text -> text);
    put(all, "Owners", owners, text -> text);
    put(
        all,
        "MaxBytes",
        maxBytes,
        text -> text.equals(NONE) ? 0 : Quantities.bytes("--max-bytes", text));
    return all;
  }

  private static <T> void put(
      Map<String, String> all, String name, @Nullable T option, Function<T, Object> value) {
    if (option != null) {
      all.put(name, value.apply(option).toString());
    }
  }

  private static long bytesPerSecond(String text) {
    return text.equals(NONE) ? 0 : Quantities.rate("--rate", text);
  }

  /** Adds the secret of the environment, or else a new signing key, which it returns. */
  static Optional<String> addSecret(
      Map<String, String> parameters, @Nullable String ofEnvironment) {
    if (ofEnvironment != null && !ofEnvironment.isEmpty()) {
      parameters.putIfAbsent("Secret", ofEnvironment);
    }
    if (parameters.containsKey("Secret") || !"signature".equals(parameters.get("Authentication"))) {
      return Optional.empty();
    }
    var bytes = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    var key = Signature.KEY_PREFIX + Base64.getEncoder().encodeToString(bytes);
    parameters.put("Secret", key);
    return Optional.of(key);
  }

  private static String read(String option, Path file) {
    return SecretFile.read(option, file).strip();
  }
}
