package coffer.node.cli.login;

import coffer.node.client.S3Access;
import coffer.node.config.StartException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code coffer login}. */
@Command(
    name = "login",
    description = "Signs in through the server's identity provider, for the AWS CLI and SDKs.")
public final class LoginCommand implements Runnable {
  @Option(
      names = {"--endpoint", "--url"},
      paramLabel = "URL",
      description = "the server (default: AWS_ENDPOINT_URL, or endpoint_url of the profile)")
  private @Nullable URI endpoint;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "the AWS profile that names the server (default: AWS_PROFILE)")
  private @Nullable String profile;

  @Option(
      names = "--ca-bundle",
      paramLabel = "FILE",
      description = "authorities to trust (default: AWS_CA_BUNDLE, or ca_bundle of the profile)")
  private @Nullable Path caBundle;

  @Option(
      names = "--role",
      paramLabel = "NAME",
      description = "the name or ARN of the role, if you have several")
  private @Nullable String role;

  @Option(names = "--device", description = "signs in with a code, in a browser on any machine")
  private boolean device;

  @Option(names = "--no-browser", description = "only prints the address to open")
  private boolean noBrowser;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "where the browser comes back to, on 127.0.0.1 (default: a free port)")
  private int port;

  @Option(
      names = "--credential-process",
      description = "prints the credentials as JSON, renews them when due, and never prompts")
  private boolean process;

  @Option(names = "--logout", description = "deletes the credentials and revokes their renewal")
  private boolean logout;

  @Override
  public void run() {
    if (Stream.of(device, noBrowser || port != 0, process, logout).filter(on -> on).count() > 1) {
      throw new StartException(
          "--device, --credential-process, --logout and the options for a browser exclude each"
              + " other");
    }
    if (logout && role != null) {
      throw new StartException("--logout ends all roles: leave out --role");
    }
    if (port < 0 || port > 65_535) {
      throw new StartException("--port " + port + ": expected a number from 0 to 65535");
    }
    var login = login();
    if (logout) {
      login.signOut();
    } else if (process) {
      System.out.println(login.credentials(Optional.ofNullable(role)));
    } else {
      var flow =
          device ? new Flow.Device() : new Flow.Browser(port, noBrowser ? _ -> {} : Desktop::open);
      login.signIn(flow, Optional.ofNullable(role), Desktop::choose);
    }
  }

  private Login login() {
    var environment = new HashMap<>(System.getenv());
    if (endpoint != null) {
      environment.remove("AWS_PROFILE");
      environment.remove("AWS_ENDPOINT_URL_S3");
      environment.put("AWS_ENDPOINT_URL", endpoint.toString());
    }
    Optional.ofNullable(profile).ifPresent(name -> environment.put("AWS_PROFILE", name));
    Optional.ofNullable(caBundle)
        .ifPresent(file -> environment.put("AWS_CA_BUNDLE", file.toString()));
    var access = S3Access.anonymous(environment);
    var server =
        access
            .endpoint()
            .orElseThrow(
                () ->
                    new StartException(
                        "name the server with --endpoint, AWS_ENDPOINT_URL, or endpoint_url in the"
                            + " AWS profile"));
    // As the AWS CLI finds it: Java's own property disregards the variable.
    var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return new Login(server, access.authorities(), Path.of(home), System.out);
  }
}
