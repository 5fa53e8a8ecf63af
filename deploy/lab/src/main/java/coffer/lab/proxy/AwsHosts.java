package coffer.lab.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The host names of AWS that a lab answers for: those of S3, and of the services that its clients
 * need for keys, credentials and events.
 *
 * @param zones of the lab, for example {@code zone1-az1}
 */
public record AwsHosts(List<String> zones) {
  /** The region of a lab that is given none. */
  public static final String REGION = "us-east-1";

  private static final String AWS = ".amazonaws.com";

  /** The {@link #bucketDomains} of the usual region. */
  public static final List<String> BUCKET_DOMAINS = bucketDomains(REGION);

  private static final Pattern ZONE =
      Pattern.compile("(?:^|\\.)s3express-(?!control[.-])(?:fips-)?([^.]+)");
  private static final Pattern ANY_REGION =
      Pattern.compile("[.-]([a-z]{2}(?:-gov)?-[a-z]+-\\d+)\\.amazonaws\\.com$");

  public AwsHosts {
    zones = List.copyOf(zones);
  }

  /** Returns the names in front of which a general purpose bucket or an access point can stand. */
  public static List<String> bucketDomains(String region) {
    return Stream.concat(
            Stream.of("s3" + AWS), regional(region, Stream.of("s3", "s3-fips", "s3-accesspoint")))
        .toList();
  }

  private static Stream<String> regional(String region, Stream<String> services) {
    return services
        .flatMap(service -> Stream.of(service, service + ".dualstack"))
        .map(name -> name + "." + region + AWS);
  }

  /** Returns the names as a certificate has them. As on AWS, a star stands for one label. */
  List<String> names(String region) {
    var parents = new ArrayList<>(bucketDomains(region));
    regional(region, Stream.of("s3-control")).forEach(parents::add);
    regional(
            region,
            zones.stream()
                .flatMap(zone -> Stream.of("s3express-" + zone, "s3express-fips-" + zone)))
        .forEach(parents::add);
    var names = new ArrayList<>(parents);
    parents.forEach(parent -> names.add("*." + parent));
    regional(region, Stream.of("s3express-control", "s3express-control-fips")).forEach(names::add);
    Stream.of("kms", "sts", "sqs").forEach(service -> names.add(service + "." + region + AWS));
    Stream.of("sts", "iam").forEach(service -> names.add(service + AWS));
    return names;
  }

  /**
   * Returns why the lab does not answer for a host, with the remedy; empty if it does.
   *
   * @param host in lower case
   */
  Optional<String> refusal(String region, String host) {
    var names = names(region);
    int dot = host.indexOf('.');
    if (names.contains(host) || (dot > 0 && names.contains("*" + host.substring(dot)))) {
      return Optional.empty();
    }
    var named = ANY_REGION.matcher(host);
    if (named.find() && !named.group(1).equals(region)) {
      return Optional.of(
          "the lab is in the region " + region + "; use that in place of " + named.group(1));
    }
    var zone = ZONE.matcher(host);
    if (host.endsWith("." + region + AWS) && zone.find() && !zones.contains(zone.group(1))) {
      return Optional.of(
          "the lab has no zone %s; use a bucket in %s"
              .formatted(zone.group(1), String.join(", ", zones)));
    }
    if (bucketDomains(region).stream().anyMatch(domain -> host.endsWith("." + domain))) {
      return Optional.of("as on AWS, a bucket with dots in its name needs path style over HTTPS");
    }
    return Optional.of(
        "the lab answers only for S3, STS, KMS, IAM and SQS of AWS, and forwards nothing;"
            + " to bypass it, add the host to NO_PROXY within the command");
  }
}
