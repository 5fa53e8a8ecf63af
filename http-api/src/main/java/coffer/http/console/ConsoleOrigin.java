package coffer.http.console;

import coffer.http.wire.Addressing;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Keeps uploaded pages out of the console's origin. The console is at each host that is no virtual
 * host, so objects from there get a sandbox, in which browsers run no scripts and send no forms.
 *
 * @param domains the domain names of this server, in lower case
 */
public record ConsoleOrigin(List<String> domains) {
  /**
   * The types that browsers do not show in a sandbox, and that cannot act in an origin. Parameters
   * may follow, but a comma only within quotes, since browsers take the last type of a list.
   */
  private static final Pattern PLAYED =
      Pattern.compile(
          "(application/(pdf|ogg)|(audio|video)/[\\w.-]+)( *;[\\w .;=+-]*(=\"[\\w .,+-]*\")?)?",
          Pattern.CASE_INSENSITIVE);

  /** Whether a request is for the console's page, which must not share its host with a website. */
  public static boolean isPage(S3Request request) {
    return Addressing.isOfNode(request)
        && (request.rawPath().equals("/-/console/")
            || request.rawPath().equals("/-/console/index.html"));
  }

  /** The answer in place of that page. */
  public static S3Response takenByWebsite() {
    var text =
        "A bucket has a website at this host name, so the console is not served here. If the name"
            + " is the server's own, add it to the setting domains.\n";
    return new S3Response(
        404,
        Map.of("Content-Type", "text/plain; charset=utf-8"),
        new S3Response.Whole(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns the response to an S3 request, with a sandbox if it needs one. */
  public S3Response guarded(S3Request request, S3Response response) {
    boolean ofObject =
        request.key().isPresent()
            && (request.method().equals("GET") || request.method().equals("HEAD"))
            && (response.status() == 200 || response.status() == 206);
    return ofObject
            && !Addressing.isVirtualHost(request, domains)
            && !PLAYED.matcher(response.headers().getOrDefault("Content-Type", "")).matches()
        ? response.with("Content-Security-Policy", "sandbox")
        : response;
  }
}
