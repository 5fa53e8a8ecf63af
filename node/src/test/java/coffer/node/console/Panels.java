package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** The panels and dialogs of a page. */
record Panels(ConsoleBrowser browser) {
  private static final int PHONE_WIDTH = 390;

  Locator panel(String title) {
    return browser.page().locator("section.panel[aria-label='" + title + "']");
  }

  /** Waits until a panel shows this text. */
  void see(String title, String text) {
    panel(title).getByText(text).first().waitFor();
  }

  /** Saves the form of a panel, and waits until the panel shows this text. */
  void save(String title, String shown) {
    browser.click("Save changes");
    browser.button("Edit " + title).waitFor();
    see(title, shown);
  }

  Locator dialog() {
    return browser.page().locator("dialog");
  }

  /** Submits the open dialog, and waits until it has closed. */
  void submit() {
    dialog().locator("footer button").last().click();
    browser.page().waitForCondition(() -> dialog().count() == 0);
  }

  /** Submits the open dialog, and waits for its error. */
  void submitInVain(String error) {
    dialog().locator("footer button").last().click();
    dialog().locator("[role=alert]").getByText(error).waitFor();
  }

  /** Types what a dialog asks for, and submits it. */
  void confirm(String typed) {
    browser.field("Type " + typed + " to confirm").fill(typed);
    submit();
  }

  void cancel() {
    dialog().locator("footer button").first().click();
    browser.page().waitForCondition(() -> dialog().count() == 0);
  }

  /** Checks that the page has no barriers and fits a phone; leaves a picture of both widths. */
  void inspect(String name) throws IOException {
    assertEquals(List.of(), browser.barriers());
    picture(name);
    onPhone(
        () -> {
          picture(name + "-narrow");
          assertEquals(PHONE_WIDTH, browser.page().evaluate("document.body.scrollWidth"), name);
        });
  }

  void onPhone(Runnable steps) {
    var page = browser.page();
    var size = Objects.requireNonNull(page.viewportSize());
    page.setViewportSize(PHONE_WIDTH, size.height);
    try {
      steps.run();
    } finally {
      page.setViewportSize(size.width, size.height);
    }
  }

  private void picture(String name) {
    browser.page().evaluate("scrollTo(0, 0)");
    var options = new Page.ScreenshotOptions().setFullPage(dialog().count() == 0);
    browser.page().screenshot(options.setPath(ConsoleBrowser.PICTURES.resolve(name + ".png")));
  }
}
