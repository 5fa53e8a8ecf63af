package coffer.node.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.login.Flow;
import coffer.node.cli.login.Login;
import coffer.node.config.StartException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** How people sign in on the command line, and what the AWS CLI makes of it. */
final class LoginSteps {
  private final ConsoleBrowser browser;
  private final FakeSignOnProvider provider;
  private final Path home;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Login login;

  LoginSteps(ConsoleBrowser browser, FakeSignOnProvider provider, URI endpoint, Path home) {
    this.browser = browser;
    this.provider = provider;
    this.home = home;
    login = new Login(endpoint, Optional.empty(), home, new PrintStream(printed, true, UTF_8));
  }

  private void signInWithBrowser() {
    var flow = new Flow.Browser(0, url -> browser.page().navigate(url));
    login.signIn(flow, Optional.empty(), _ -> Optional.empty());
  }

  void signInForAwsCli() throws IOException, InterruptedException {
    refused("not signed in: run coffer login", () -> login.credentials(Optional.empty()));
    provider.refuse();
    refused("access_denied <b>Not today", this::signInWithBrowser);
    provider.expect("erin", "policy", "consoleAdmin, AmazonS3ReadOnlyAccess");
    signInWithBrowser();
    browser.see("You can close this tab.");
    assertEquals("openid profile offline_access", provider.asked().get("scope"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    var text = printed.toString(UTF_8);
    assertTrue(text.contains("Signed in as erin"), text);
    Files.writeString(home.resolve("config"), text.substring(text.indexOf("[profile")));
    var said = aws("s3", "mb", "s3://of-erin");
    assertTrue(said.contains("assumed-role/CofferSignOn/erin is not authorized"), said);
  }

  private String aws(String... words) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("aws", "--profile", "coffer");
    builder.command().addAll(List.of(words));
    var environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("AWS_"));
    var launcher = System.getProperty("coffer.checkout") + "/deploy/bin:";
    environment.merge("PATH", launcher, (path, first) -> first + path);
    environment.put("HOME", home.toString());
    environment.put("AWS_CONFIG_FILE", home.resolve("config").toString());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("COFFER_BUILD", "never");
    environment.put("COFFER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    environment.put("COFFER_JAVA_HOME", System.getProperty("java.home"));
    var output = home.resolve("output");
    var process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES));
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(output);
  }

  void renewWithoutPrompt() throws IOException {
    var first = login.credentials(Optional.empty());
    assertEquals(first, login.credentials(Optional.empty()));
    expireIn(300);
    var second = login.credentials(Optional.empty());
    assertNotEquals(keyOf(first), keyOf(second));
    // With the refresh token that replaced the first.
    expireIn(-1);
    var third = login.credentials(Optional.empty());
    assertNotEquals(keyOf(second), keyOf(third));
    provider.refreshTokens().clear();
    expireIn(300);
    assertEquals(keyOf(third), keyOf(login.credentials(Optional.empty())));
    expireIn(-1);
    refused("invalid_grant.): run coffer login", () -> login.credentials(Optional.empty()));
  }

  void useDeviceAndSeveralRoles() {
    provider.expect("frank", "groups", List.of("admins", "auditors"));
    refused("frank has several roles: choose with --role", this::signInWithBrowser);
    provider.refreshTokens().clear();
    login.signIn(new Flow.Device(), Optional.empty(), roles -> Optional.of(roles.getLast()));
    var text = printed.toString(UTF_8);
    assertTrue(text.contains("ABCD-EFGH") && text.endsWith(":role/auditor\n"), text);
    var chosen = login.credentials(Optional.empty());
    assertNotEquals(chosen, login.credentials(Optional.of("CofferSignOn")));
    assertEquals(chosen, login.credentials(Optional.of("auditor")));
    refused("may not take the role boss", () -> login.credentials(Optional.of("boss")));
  }

  void signOut() {
    assertFalse(provider.refreshTokens().isEmpty());
    login.signOut();
    assertTrue(provider.refreshTokens().isEmpty());
    refused("not signed in", () -> login.credentials(Optional.empty()));
  }

  private Path file() throws IOException {
    try (var files = Files.list(home.resolve(".coffer/login"))) {
      return files.filter(file -> file.toString().endsWith(".json")).findFirst().orElseThrow();
    }
  }

  private void expireIn(int seconds) throws IOException {
    var expires = "\"expires\":" + (Instant.now().getEpochSecond() + seconds);
    Files.writeString(file(), Files.readString(file()).replaceAll("\"expires\":\\d+", expires));
  }

  private static String keyOf(String json) {
    return json.replaceAll(".*\"AccessKeyId\":\"(\\w+)\".*", "$1");
  }

  private static void refused(String cause, Runnable step) {
    var message = String.valueOf(assertThrows(StartException.class, step::run).getMessage());
    assertTrue(message.contains(cause), message);
  }
}
