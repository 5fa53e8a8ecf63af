package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Clients that were set up for another store, and sign for its region. */
final class RegionAliasesIT {
  @Test
  void aliasesWorkInEveryKindOfSignature(@TempDir Path folder) throws Exception {
    var settings = "region = eu-west-3, region-aliases = [auto, us-east-1], strict = true";
    var file = Files.writeString(folder.resolve("coffer.conf"), settings);
    try (var server = StartedServer.embedded("--config", file.toString());
        var s3 =
            S3Client.builder()
                .region(Region.of("auto"))
                .endpointOverride(server.endpoint())
                .credentialsProvider(StartedServer.credentials())
                .build()) {
      s3.createBucket(b -> b.bucket("general"));
      var content = Bytes.of(1, 300_000);
      for (var bucket : new String[] {"general", DirectoryBuckets.create(s3, "sessions")}) {
        // Without TLS, this SDK signs each chunk and the trailer.
        s3.putObject(b -> b.bucket(bucket).key("k"), RequestBody.fromBytes(content));
        assertArrayEquals(
            content, s3.getObjectAsBytes(b -> b.bucket(bucket).key("k")).asByteArray());
      }
      var output = new PythonScript("test_region_aliases.py").run(server, server.endpoint());
      assertTrue(output.contains("Ran 5 tests"), output);
    }
  }
}
