package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cli.doctor.Finding.Level;
import coffer.node.peer.tls.IssuedPem;
import coffer.node.peer.tls.OperatorCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the doctor says of a certificate of 90 days. */
final class CertificateChecksTest {
  @ParameterizedTest
  @CsvSource({"0, OK", "80, WARNING", "91, PROBLEM"})
  void findingFollowsTheAge(int days, Level level, @TempDir Path folder) throws IOException {
    IssuedPem.of("s3.example.org").writeTo(folder);
    var files =
        new OperatorCertificate(folder.resolve("fullchain.pem"), folder.resolve("privkey.pem"));
    var now = Instant.now().plus(Duration.ofDays(days));
    assertEquals(level, CertificateChecks.of(files, now).level());
  }
}
