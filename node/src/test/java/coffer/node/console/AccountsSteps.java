package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;

/** What an operator does with accounts, and what a tenant sees of that. */
final class AccountsSteps {
  private static final String NAME = "console-tenant";

  private final ConsoleBrowser browser;
  private List<String> key = List.of();

  AccountsSteps(ConsoleBrowser browser) {
    this.browser = browser;
  }

  void create() {
    browser.link("Accounts").click();
    browser.click("Create account");
    browser.field("Name").fill("Not valid");
    submit();
    browser.see("lower case letters, digits and hyphens, begin");
    browser.field("Name").fill(NAME);
    submit();
    var first = readKey();
    browser.heading(NAME).waitFor();
    browser.click("Replace");
    browser.see(first.getFirst() + " loses access");
    submit();
    key = readKey();
    browser.see(key.getFirst());
  }

  private List<String> readKey() {
    browser.see("It is not shown again.");
    var shown = browser.page().locator("dialog dd .verbatim").allTextContents();
    browser.page().locator("dialog footer button").click();
    return shown;
  }

  private void submit() {
    browser.page().locator("dialog footer button").last().click();
  }

  void setQuotaAndLimits() throws IOException {
    browser.click("Edit quota");
    browser.page().locator("dialog [name=bytes]").fill("1.5");
    browser.page().locator("dialog [name=objects]").fill("1000");
    submit();
    browser.see("of 1.5 GiB");
    browser.see("of 1,000");
    browser.click("Edit limit of the account");
    browser.field("Requests per second").fill("500");
    browser.field("Data per second").fill("20");
    browser.picture("account-limit");
    submit();
    browser.see("500 requests/s, 20 MiB/s");
    browser.click("Edit limit of the account");
    browser.field("Requests per second").fill("");
    submit();
    browser.see("Whole account: 20 MiB/s");
    browser.click("Limit a user");
    browser.field("User name").fill("nobody");
    browser.field("Requests per second").fill("5");
    submit();
    browser.see("The user with name nobody cannot be found.");
    browser.click("Cancel");
    browser.picture("account");
    assertEquals(List.of(), browser.barriers());
  }

  void beTheTenant() {
    browser.click("Sign out");
    browser.signIn(key.get(0), key.get(1));
    browser.see("only the operator's account is");
    assertEquals(0, browser.page().locator("header nav").getByText("Accounts").count());
    browser.click("Sign out");
    browser.signIn(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
  }

  void suspendAndDelete() throws IOException {
    browser.click("Suspend");
    submit();
    browser.button("Resume").waitFor();
    browser.open("accounts");
    browser.link(NAME).waitFor();
    browser.see("Suspended");
    browser.picture("accounts");
    assertEquals(List.of(), browser.barriers());
    browser.link(NAME).click();
    browser.click("Delete");
    browser.page().locator("dialog input").fill(NAME);
    submit();
    browser.link("Operator").waitFor();
    assertEquals(0, browser.link(NAME).count());
  }
}
