package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** What people do with users, and how they see what was done. */
final class UsersSteps {
  private static final String READABLE = "for-console-alice";

  private final ConsoleBrowser browser;
  private final String name;
  private String accessKeyId = "";
  private String secret = "";

  UsersSteps(ConsoleBrowser browser, String name) {
    this.browser = browser;
    this.name = name;
  }

  void createWithAccessKey() {
    browser.open("users");
    browser.click("Create user");
    var page = browser.page();
    browser.field("Name").fill(name);
    page.locator("dialog footer button.primary").click();
    browser.heading(name).waitFor();
    browser.click("Create access key");
    browser.see("It is not shown again.");
    var shown = page.locator("dialog dd .verbatim").allTextContents();
    accessKeyId = shown.get(0);
    secret = shown.get(1);
    page.locator("dialog footer button").click();
    browser.see("Active");
  }

  /** A client with the access key of the user. */
  S3Client s3() {
    return browser.s3(accessKeyId, secret);
  }

  /** What the check said is what happens: the console has no way around a policy. */
  void beThatUser() throws IOException {
    try (var s3 = browser.s3()) {
      s3.createBucket(request -> request.bucket("forbidden"));
      s3.createBucket(request -> request.bucket(READABLE));
      s3.putObject(
          request -> request.bucket(READABLE).key("mail/a.txt").contentType("text/plain"),
          RequestBody.fromString("for alice"));
    }
    browser.click("Sign out");
    browser.signIn(accessKeyId, secret);
    browser.link("Buckets").click();
    browser.see("Your policies do not let you list all buckets.");
    assertEquals(0, browser.page().getByRole(AriaRole.ALERT).count());
    new Panels(browser).inspect("open-bucket");
    browser.field("Bucket, or bucket and folder").fill("forbidden");
    browser.click("Open");
    browser.see("If your policies allow only a part of this bucket");
    browser.picture("open-folder");
    browser.field("Bucket, or bucket and folder").fill("s3://" + READABLE + "/mail");
    browser.click("Open");
    browser.link("a.txt").click();
    browser.see("for alice");
    browser.see("Access unknown");
    browser.see("Your policies do not let you read this ACL.");
    browser.click("Delete");
    browser.page().locator("dialog footer button.danger").click();
    browser.see("is not authorized to perform: s3:DeleteObject");
    browser.page().locator("dialog").getByText("Your policies do not allow this.").waitFor();
    browser.picture("refused");
    browser.page().keyboard().press("Escape");
    browser.click("Sign out");
    browser.signIn(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
  }

  /** A policy is written from an example, and answers what the user may do. */
  void allowAndCheck() throws IOException {
    var page = browser.page();
    check("s3:GetObject", READABLE + "/a.txt", "No, implicitly denied");
    browser.click("Create inline policy");
    browser.field("Name").fill("reader");
    page.getByLabel("Template").selectOption("Read a bucket");
    new Panels(browser).submitInVain("still has the placeholder BUCKET");
    browser.field("Bucket").pressSequentially(READABLE);
    browser.picture("policy-template");
    page.locator("dialog footer button.primary").click();
    browser.button("Edit reader").waitFor();
    check("s3:GetObject", READABLE + "/a.txt", "Yes");
    browser.picture("user");
    assertEquals(List.of(), browser.barriers());
  }

  /** Asks the check on the page of the user, and waits for exactly this answer. */
  void check(String action, String resource, String answer) {
    var check = browser.page().getByRole(AriaRole.REGION).filter(containing("do this?"));
    check.getByLabel("Action").fill(action);
    check.getByPlaceholder("photos/2026/a.jpg, or an ARN").fill(resource);
    check.getByText("Check", new Locator.GetByTextOptions().setExact(true)).click();
    check.getByText(answer, new Locator.GetByTextOptions().setExact(true)).waitFor();
  }

  private static Locator.FilterOptions containing(String text) {
    return new Locator.FilterOptions().setHasText(text);
  }

  /** The audit log shows it, filtered by person and by what it is about. */
  void findInAudit() throws IOException {
    browser.open("audit");
    browser.button("CreateUser").first().waitFor();
    browser.picture("audit");
    browser.open("audit?person=root&about=" + name);
    browser.button("CreateAccessKey").waitFor();
    browser.button("CreateUser").click();
    browser.see("iam.amazonaws.com");
    browser.page().locator("dialog footer button").click();
    assertEquals(List.of(), browser.barriers());
    browser.open("audit?person=nobody");
    browser.see("Nothing found");
  }

  /** The node with its disk, and plots that are drawn. */
  void seeCluster() throws IOException {
    browser.open("cluster");
    browser.see("free of");
    browser.page().locator("live-plot canvas").first().waitFor();
    // This also checks that the plots shrink with the window.
    new Panels(browser).inspect("cluster");
  }
}
