package coffer.http.s3.website;

import coffer.http.wire.Addressing;
import coffer.http.wire.S3Request;
import coffer.store.bucket.BucketNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The host names of websites: {@code BUCKET.s3-website-REGION.DOMAIN}, {@code
 * BUCKET.s3-website.REGION.DOMAIN}, or any name that is none of this server's and that a bucket
 * has.
 */
final class WebsiteHosts {
  private final List<String> domains;
  private final List<String> suffixes;

  /**
   * @param domains the domain names of this server, in lower case
   */
  WebsiteHosts(List<String> domains, String region) {
    this.domains = List.copyOf(domains);
    this.suffixes =
        domains.stream()
            .flatMap(
                domain ->
                    Stream.of(
                        ".s3-website-" + region + "." + domain,
                        ".s3-website." + region + "." + domain))
            .toList();
  }

  /** The bucket whose website a request addresses, whether or not it exists. */
  Optional<String> bucket(S3Request request) {
    var host = host(request);
    for (var suffix : suffixes) {
      if (host.endsWith(suffix) && host.length() > suffix.length()) {
        return Optional.of(host.substring(0, host.length() - suffix.length()));
      }
    }
    return Optional.empty();
  }

  /**
   * The name of a bucket that may have a website at this host. Signed requests, changes and those
   * to the names and addresses of this server are never for a website.
   */
  Optional<String> custom(S3Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")
        || request.headers().has("authorization")
        || request.query().has("X-Amz-Signature")) {
      return Optional.empty();
    }
    var host = host(request);
    if (host.indexOf('.') < 0 || Character.isDigit(host.charAt(host.length() - 1))) {
      return Optional.empty();
    }
    for (var domain : domains) {
      if (host.endsWith(domain)
          && (host.length() == domain.length()
              || host.charAt(host.length() - domain.length() - 1) == '.')) {
        return Optional.empty();
      }
    }
    return BucketNames.valid(host) ? Optional.of(host) : Optional.empty();
  }

  private static String host(S3Request request) {
    return Addressing.hostName(request.headers().first("host").orElse(""));
  }
}
