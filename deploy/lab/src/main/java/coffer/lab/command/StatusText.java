package coffer.lab.command;

import coffer.lab.Lab;
import coffer.lab.LocalLab;
import java.time.Duration;
import java.time.Instant;

/** The status of a lab, for people and shells to read. */
final class StatusText {
  private StatusText() {}

  static String of(Lab lab) {
    var text = new StringBuilder();
    text.append("all zones  ").append(lab.endpoint()).append('\n');
    for (var zone : lab.zones()) {
      text.append(zone.name())
          .append("  ")
          .append(zone.endpoint())
          .append("  s3://")
          .append(LocalLab.bucketIn(zone.name()))
          .append('\n');
    }
    var faults = lab.faults();
    text.append(faults.isEmpty() ? "no faults\n" : "faults:\n");
    for (var fault : faults) {
      long seconds = Duration.between(fault.began(), Instant.now()).toSeconds();
      text.append("  ")
          .append(fault.injection())
          .append(", active for ")
          .append(seconds)
          .append(" s, number ")
          .append(fault.number())
          .append('\n');
    }
    var credentials = lab.credentials();
    return text.append(
            """
            to use it with the AWS CLI and SDKs:
              export AWS_ENDPOINT_URL=%s AWS_DEFAULT_REGION=%s
              export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
              aws s3 cp README.md s3://%s/
            """
                .formatted(
                    lab.endpoint(),
                    lab.region(),
                    credentials.accessKeyId(),
                    credentials.secretAccessKey(),
                    LocalLab.bucketIn(lab.zones().getFirst().name())))
        .toString();
  }
}
