package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** How people sign in to the console through an identity provider. */
final class SignOnSteps {
  private static final String BUTTON = "Sign in with Example Corp";

  private final ConsoleBrowser browser;
  private final FakeSignOnProvider provider;

  SignOnSteps(ConsoleBrowser browser, FakeSignOnProvider provider) {
    this.browser = browser;
    this.provider = provider;
  }

  /** Writes the operator's settings, and returns their file. */
  static Path settings(FakeSignOnProvider provider, Path folder) throws IOException {
    var secret = Files.writeString(folder.resolve("secret"), FakeSignOnProvider.SECRET + "\n");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    return Files.writeString(
        folder.resolve("coffer.conf"),
        """
        sign-on {
          issuer = "%s", client-id = coffer, client-secret-file = "%s", name = Example Corp
          groups { admins = AdministratorAccess }
          policies = [AmazonS3ReadOnlyAccess]
          roles = [auditor]
        }
        """
            .formatted(provider.url(), secret));
  }

  /** Creates the role that the group {@code auditors} may take. */
  static void createRole(FakeSignOnProvider provider, URI endpoint) {
    var root =
        Map.of(
            "AWS_ENDPOINT_URL", endpoint.toString(),
            "AWS_ACCESS_KEY_ID", ConsoleNode.ACCESS_KEY,
            "AWS_SECRET_ACCESS_KEY", ConsoleNode.SECRET);
    var trust =
        """
        {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
          "Principal": {"Federated": "arn:aws:iam::000000000000:oidc-provider/HOST"},
          "Condition": {"ForAnyValue:StringEquals": {"HOST:groups": "auditors"}}}}
        """
            .replace("HOST", URI.create(provider.url()).getAuthority());
    try (var iam = SignedClient.of(S3Access.of(root))) {
      iam.query(
          "iam",
          "CreateOpenIDConnectProvider",
          Map.of("Url", provider.url(), "ClientIDList.member.1", "coffer"));
      iam.query(
          "iam", "CreateRole", Map.of("RoleName", "auditor", "AssumeRolePolicyDocument", trust));
      iam.query(
          "iam",
          "AttachRolePolicy",
          Map.of("RoleName", "auditor", "PolicyArn", "arn:aws:iam::aws:policy/ReadOnlyAccess"));
    }
  }

  void signInByGroup() throws IOException {
    provider.expect("Zoë <Ng>", "groups", List.of("staff", "admins"));
    browser.click("Sign out");
    browser.open("users");
    browser.picture("sign-on");
    assertEquals(List.of(), browser.barriers());
    browser.click(BUTTON);
    browser.button("Create user").waitFor();
    assertEquals(browser.url() + "#/users", browser.page().url());
    assertFalse(provider.asked().containsKey("prompt"));
    browser.page().reload();
    browser.button("Create user").waitFor();
    assertEquals("Zoë <Ng>", browser.page().locator(".who").textContent());
    browser.open("audit");
    browser.button("AssumeRoleWithWebIdentity").first().waitFor();
    browser.page().locator("main").getByText("Zoë <Ng>").first().waitFor();
    browser.picture("sign-on-audit");
    browser.click("Sign out");
  }

  void chooseRoleAndReturnToIt() throws IOException {
    provider.expect("bob", "groups", List.of("admins", "auditors"));
    browser.click(BUTTON);
    browser.button("My own permissions").waitFor();
    assertEquals("login", provider.asked().get("prompt"));
    browser.picture("sign-on-roles");
    assertEquals(List.of(), browser.barriers());
    browser.click("auditor");
    browser.heading("Audit").waitFor();
    expire();
    browser.picture("sign-on-again");
    browser.click(BUTTON);
    browser.button("Create bucket").waitFor();
    browser.page().locator(".who[title$='assumed-role/auditor/bob']").waitFor();
    browser.click("Sign out");
  }

  private void expire() {
    var expired =
        new Route.FulfillOptions()
            .setStatus(400)
            .setBody("<Error><Code>ExpiredToken</Code><Message>expired</Message></Error>");
    var page = browser.page();
    page.route(
        url -> !url.contains("/-/"),
        route -> route.fulfill(expired),
        new Page.RouteOptions().setTimes(1));
    browser.open("buckets");
    browser.heading("Sign in again").waitFor();
    page.unrouteAll();
  }

  void beRefused() {
    provider.expect("carol", "policy", "AdministratorAccess");
    browser.click(BUTTON);
    browser.see("carol has no access to this server.");
    browser.see("Nothing in the claim policy (AdministratorAccess) is listed");
    browser.see("No role in sign-on.roles trusts the token.");
    browser.picture("sign-on-refused");
    provider.refuse();
    browser.click(BUTTON);
    browser.see("Example Corp refused the sign-in (access_denied: <b>Not today</b>).");
    provider.expect("dave", "nonce", "of another sign-in");
    browser.click(BUTTON);
    browser.see("its nonce differs");
    browser.page().navigate(browser.url() + "?code=stray&state=stray");
    browser.see("This sign-in was not begun in this tab.");
  }
}
