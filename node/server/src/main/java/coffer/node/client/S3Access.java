package coffer.node.client;

import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.stage.Reason;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;

/**
 * Where an S3 store is, and who asks it.
 *
 * @param endpoint empty for AWS
 * @param custom whether the store is another than AWS
 */
public record S3Access(
    AwsCredentialsProvider credentials,
    String region,
    Optional<URI> endpoint,
    boolean custom,
    Optional<CaBundle> authorities) {
  private static final String SOURCE = "COFFER_SOURCE_";
  private static final String KEY_ID = "AWS_ACCESS_KEY_ID";

  /**
   * What these variables say, and nothing else.
   *
   * @throws StartException when one is missing or malformed
   */
  public static S3Access of(Map<String, String> environment) {
    return of(environment, keysIn(environment, "AWS_"), Optional.empty());
  }

  /**
   * What this process is given, in the order of the AWS CLI: variables, a profile, the role of the
   * container or the machine. Credentials that expire are fetched again.
   *
   * @throws StartException when there are no credentials, or something is malformed
   */
  public static S3Access ofProcess() {
    return ofProcess(System.getenv());
  }

  /** As {@link #ofProcess()}, with variables that the options of a command have changed. */
  public static S3Access ofProcess(Map<String, String> environment) {
    var named = text(environment, "AWS_PROFILE");
    try {
      var files = ProfileFileSupplier.defaultSupplier();
      var profile = files.get().profile(named.orElse("default"));
      if (text(environment, KEY_ID).isPresent()) {
        return of(environment, keysIn(environment, "AWS_"), profile);
      }
      if (named.isEmpty()) {
        return of(environment, firstFound(), profile);
      }
      if (profile.isEmpty()) {
        throw new StartException(
            "AWS_PROFILE: the AWS configuration files have no profile " + named.get());
      }
      // Not the chain, which would go on to the machine's role when the profile fails.
      var credentials =
          ProfileCredentialsProvider.builder().profileFile(files).profileName(named.get()).build();
      credentials.resolveCredentials();
      return of(environment, credentials, profile);
    } catch (SdkException | IllegalArgumentException | IllegalStateException unusable) {
      throw new StartException(
          "the AWS profile " + named.orElse("default") + " is unusable: " + Reason.of(unusable));
    }
  }

  /**
   * The source of an import, by variables of its own.
   *
   * @throws StartException when one is missing, or something is malformed
   */
  public static S3Access ofSource(String url, Map<String, String> environment) {
    var endpoint = uri("--from", url);
    return new S3Access(
        keysIn(environment, SOURCE),
        text(environment, SOURCE + "REGION").orElse("us-east-1"),
        Optional.of(endpoint),
        true,
        text(environment, SOURCE + "CA_BUNDLE").map(file -> new CaBundle(UserPath.of(file))));
  }

  /**
   * The server that these variables or their profile name, for the command that gets credentials.
   *
   * @throws StartException when something is malformed
   */
  public static S3Access anonymous(Map<String, String> environment) {
    var named = text(environment, "AWS_PROFILE");
    try {
      var profile = ProfileFileSupplier.defaultSupplier().get().profile(named.orElse("default"));
      if (named.isPresent() && profile.isEmpty()) {
        throw new StartException("the AWS configuration files have no profile " + named.get());
      }
      return of(environment, AnonymousCredentialsProvider.create(), profile);
    } catch (SdkException | IllegalArgumentException | IllegalStateException unusable) {
      throw new StartException("the AWS configuration is unusable: " + Reason.of(unusable));
    }
  }

  /** The present access key, which is fetched again if it expires. */
  SignedClient.Keys keys() {
    var keys = credentials.resolveCredentials();
    return new SignedClient.Keys(
        keys.accessKeyId(),
        keys.secretAccessKey(),
        keys instanceof AwsSessionCredentials session
            ? Optional.of(session.sessionToken())
            : Optional.empty());
  }

  private static AwsCredentialsProvider firstFound() {
    var chain =
        DefaultCredentialsProvider.builder()
            .profileFile(ProfileFileSupplier.defaultSupplier())
            .build();
    try {
      chain.resolveCredentials();
      return chain;
    } catch (SdkException none) {
      throw new StartException(
          "access to S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile"
              + " (AWS_PROFILE), or a container or instance role: no credentials were found");
    }
  }

  private static S3Access of(
      Map<String, String> environment,
      AwsCredentialsProvider credentials,
      Optional<Profile> profile) {
    var region =
        text(environment, "AWS_REGION")
            .or(() -> text(environment, "AWS_DEFAULT_REGION"))
            .or(() -> profile.flatMap(found -> found.property("region")))
            .orElse("us-east-1");
    var endpoint =
        text(environment, "AWS_ENDPOINT_URL_S3")
            .or(() -> text(environment, "AWS_ENDPOINT_URL"))
            .or(() -> profile.flatMap(S3Access::endpointOf))
            .map(text -> uri("AWS_ENDPOINT_URL", text));
    var inProfile =
        profile.flatMap(
            found -> found.property("endpoint_url").or(() -> found.property("services")));
    boolean plain = endpoint.filter(uri -> uri.getScheme().equals("http")).isPresent();
    var authorities =
        text(environment, "AWS_CA_BUNDLE")
            .or(() -> profile.flatMap(found -> found.property("ca_bundle")))
            .filter(file -> !plain)
            .map(file -> new CaBundle(UserPath.of(file)));
    return new S3Access(
        credentials, region, endpoint, endpoint.isPresent() || inProfile.isPresent(), authorities);
  }

  private static Optional<String> endpointOf(Profile profile) {
    return profile
        .property("services")
        .flatMap(name -> ProfileFileSupplier.defaultSupplier().get().getSection("services", name))
        .flatMap(services -> services.property("s3.endpoint_url"))
        .or(() -> profile.property("endpoint_url"));
  }

  private static AwsCredentialsProvider keysIn(Map<String, String> environment, String prefix) {
    var id = required(environment, prefix + "ACCESS_KEY_ID");
    var secret = required(environment, prefix + "SECRET_ACCESS_KEY");
    var token = text(environment, prefix + "SESSION_TOKEN");
    return StaticCredentialsProvider.create(
        token.isPresent()
            ? AwsSessionCredentials.create(id, secret, token.get())
            : AwsBasicCredentials.create(id, secret));
  }

  private static URI uri(String name, String text) {
    try {
      var uri = URI.create(text);
      if (uri.getHost() != null
          && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
        return uri;
      }
    } catch (IllegalArgumentException malformed) {
      // Refused below.
    }
    throw new StartException(name + " is not a URL: " + text.replaceAll("[^/]*@", ""));
  }

  private static Optional<String> text(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  private static String required(Map<String, String> environment, String name) {
    return text(environment, name)
        .orElseThrow(() -> new StartException("access to S3 needs " + name));
  }
}
