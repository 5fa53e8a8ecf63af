package coffer.node.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The dialogs that copy an object, as a person works them. */
record CopyDialogs(ConsoleBrowser browser) {

  /** Opens the view of an object. */
  void open(String bucket, String key) {
    browser.open("buckets");
    browser.heading("Buckets").waitFor();
    browser.open("buckets/" + bucket + "?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8));
    browser.heading(key).waitFor();
  }

  /**
   * Fills in the dialog and submits it.
   *
   * @param how {@code Copy} or {@code Move}
   */
  void relocate(String how, String bucket, String key) {
    browser.click(how);
    dialog().getByRole(AriaRole.COMBOBOX).selectOption(bucket);
    dialog().getByRole(AriaRole.TEXTBOX).fill(key);
    submit();
  }

  void submit() {
    dialog().locator("footer button.primary").click();
  }

  /** Ticks a box and submits. */
  void agree(String box) {
    browser.field(box).check();
    submit();
  }

  void cancel() {
    dialog().locator("footer button").first().click();
    awaitClosed();
  }

  void awaitClosed() {
    dialog().waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
  }

  Locator dialog() {
    return browser.page().getByRole(AriaRole.DIALOG);
  }
}
