package coffer.node.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A browser with the console of a node. Whatever the page writes to the browser's console, such as
 * a violated security policy, is collected as a complaint.
 */
final class ConsoleBrowser implements AutoCloseable {
  /** Where the screenshots are left. */
  static final Path PICTURES = Path.of("target", "console");

  private static final double TIMEOUT_MILLIS = 30_000;

  /** The rules of axe that depend on the colour scheme. The others run in light colours only. */
  private static final List<String> COLOUR_RULES = List.of("color-contrast", "link-in-text-block");

  private static final String HIDE_NOTES =
      "hidden => document.querySelector('coffer-notes')?.toggleAttribute('hidden', hidden)";

  private final Playwright playwright;
  private final Browser browser;
  private final URI endpoint;
  private final Page page;
  private final List<String> complaints = new ArrayList<>();

  /**
   * @param endpoint a node; a name that ends in {@code .lan} is that of this machine, which
   *     browsers trust less than {@code localhost}
   */
  ConsoleBrowser(URI endpoint, Path chromium) {
    this.endpoint = endpoint;
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(chromium)
                    .setArgs(List.of("--host-resolver-rules=MAP *.lan 127.0.0.1"))
                    .setChromiumSandbox(false));
    var context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setViewportSize(1280, 800)
                .setReducedMotion(ReducedMotion.REDUCE));
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    page = context.newPage();
    // Chromium writes a line for each refused request, which the console shows itself, and for a
    // header that counts on trustworthy origins only.
    page.onConsoleMessage(
        message -> {
          if (!message.text().startsWith("Failed to load resource")
              && !message.text().startsWith("The Cross-Origin-Opener-Policy header")) {
            complaints.add(message.text());
          }
        });
    page.onPageError(complaints::add);
    // Whoever leaves the page while files go up is asked first.
    page.onDialog(Dialog::accept);
  }

  /**
   * The installed Chromium, if there is one; preferably the build without windows, which is faster.
   */
  static Optional<Path> chromium() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(
            folder ->
                Stream.of(
                        "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
                    .map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** A client with the credentials of root. */
  S3Client s3() {
    return s3(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
  }

  S3Client s3(String accessKeyId, String secret) {
    return client(S3Client.builder(), accessKeyId, secret);
  }

  KmsClient kms() {
    return client(KmsClient.builder(), ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
  }

  private <B extends AwsClientBuilder<B, C>, C> C client(
      B builder, String accessKeyId, String secret) {
    return builder
        .endpointOverride(URI.create("http://127.0.0.1:" + endpoint.getPort()))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKeyId, secret)))
        .build();
  }

  Page page() {
    return page;
  }

  /** What the page has written to the browser's console; forgets it. */
  List<String> complaints() {
    var written = List.copyOf(complaints);
    complaints.clear();
    return written;
  }

  URI url() {
    return endpoint.resolve("/-/console/");
  }

  /** Opens the console and signs in as root. */
  void signIn() {
    // From the console itself, this would be a reload, which keeps the session.
    page.navigate("about:blank");
    page.navigate(url().toString());
    signIn(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
    page.getByRole(AriaRole.NAVIGATION).waitFor();
  }

  void signIn(String accessKeyId, String secret) {
    page.getByLabel("Access key ID").fill(accessKeyId);
    page.getByLabel("Secret access key").fill(secret);
    click("Sign in");
  }

  /** Signs in with what GetSessionToken answers. */
  @SuppressWarnings("unchecked")
  void signInTemporarily() {
    var issued =
        (List<String>)
            Objects.requireNonNull(
                page.evaluate(
                    """
                    async ([accessKeyId, secretAccessKey]) => {
                      const {perform} = await import('/-/console/api/request.js');
                      const {parseXml} = await import('/-/console/api/xml.js');
                      const headers = {'content-type': 'application/x-www-form-urlencoded'};
                      const body = 'Action=GetSessionToken&Version=2011-06-15';
                      const call = {service: 'sts', method: 'POST', headers, body};
                      const answer = await perform(call, {accessKeyId, secretAccessKey});
                      const xml = parseXml(await answer.text());
                      return ['AccessKeyId', 'SecretAccessKey', 'SessionToken']
                        .map(name => xml.getElementsByTagName(name)[0].textContent);
                    }
                    """,
                    List.of(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET)));
    field("These are temporary credentials").check();
    field("Session token").fill(issued.get(2));
    signIn(issued.get(0), issued.get(1));
  }

  /** Opens a view by its address behind {@code #/}. */
  void open(String address) {
    page.evaluate("address => { location.hash = '#/' + address; }", address);
  }

  /** Clicks a button by its whole name. */
  void click(String button) {
    button(button).click();
  }

  Locator button(String name) {
    return page.getByRole(
        AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  Locator link(String name) {
    return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  Locator heading(String name) {
    return page.getByRole(
        AriaRole.HEADING, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  /** Waits until this text is in sight. */
  void see(String text) {
    page.getByText(text).first().waitFor();
  }

  /** The field with this whole label. */
  Locator field(String label) {
    return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
  }

  /**
   * Finds what keeps people with a keyboard, a screen reader or weak eyes from using what is in
   * sight, in dark colours and in light ones: the serious and critical findings of axe, by rule and
   * element.
   */
  @SuppressWarnings("unchecked")
  List<String> barriers() throws IOException {
    if (Boolean.TRUE.equals(page.evaluate("typeof axe === 'undefined'"))) {
      try (var source = Objects.requireNonNull(getClass().getResourceAsStream("/axe.min.js"))) {
        page.evaluate(new String(source.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    var found = new ArrayList<String>();
    for (var colours : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(colours));
      var findings =
          (List<String>)
              Objects.requireNonNull(
                  page.evaluate(
                      """
                      async runOnly => (await axe.run({resultTypes: ['violations'], ...runOnly && {runOnly}})).violations
                        .filter(({impact}) => impact === 'serious' || impact === 'critical')
                        .flatMap(({id, nodes}) => nodes.map(({html}) => `${id}: ${html.slice(0, 200)}`))
                      """,
                      colours == ColorScheme.DARK ? COLOUR_RULES : null));
      findings.forEach(finding -> found.add(colours + ": " + finding));
    }
    return found;
  }

  /** A header of what anybody gets who opens a link, such as {@code content-type}. */
  String header(String link, String name) {
    return (String)
        Objects.requireNonNull(
            page.evaluate(
                "async ([link, name]) => (await fetch(link)).headers.get(name)",
                List.of(link, name)));
  }

  /** Takes a picture of what is in sight, without notes about what was done before. */
  void picture(String name) {
    page.mouse().move(0, 0);
    page.evaluate(HIDE_NOTES, true);
    page.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve(name + ".png")));
    page.evaluate(HIDE_NOTES, false);
  }

  @Override
  public void close() {
    playwright.close();
  }
}
