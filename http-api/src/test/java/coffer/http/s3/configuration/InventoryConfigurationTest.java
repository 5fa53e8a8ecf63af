package coffer.http.s3.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.fakes.Samples;
import coffer.http.s3.configuration.InventoryConfiguration.Encryption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InventoryConfigurationTest {
  @Test
  void bucketKeepsItAsSubmitted() {
    var xml =
        """
        <InventoryConfiguration><Id>all</Id><IsEnabled>true</IsEnabled><Destination>
        <S3BucketDestination><Bucket>arn:aws:s3:::reports</Bucket><Format>CSV</Format>
        <Prefix>a&amp;b</Prefix><Encryption><SSE-KMS><KeyId>arn:k</KeyId></SSE-KMS></Encryption>
        </S3BucketDestination></Destination><Schedule><Frequency>Weekly</Frequency></Schedule>
        <IncludedObjectVersions>All</IncludedObjectVersions>
        <OptionalFields><Field>Size</Field><Field>ETag</Field></OptionalFields>
        </InventoryConfiguration>
        """;
    var read = InventoryConfiguration.read(xml.getBytes(StandardCharsets.UTF_8));
    var bucket =
        Samples.bucket(Samples.GENERAL)
            .withDocument(
                InventoryConfiguration.NAME, InventoryConfiguration.document(List.of(read, read)));
    var kept = InventoryConfiguration.of(bucket);
    assertEquals(2, kept.size());
    var one = kept.getFirst();
    assertEquals("all", one.id());
    assertEquals(List.of("Size", "ETag"), one.fields());
    assertEquals(Optional.of("reports"), one.target().bucket());
    assertEquals("a&b", one.target().prefix());
    assertEquals(new Encryption.Kms("arn:k"), one.target().encryption());
    assertEquals(true, one.weekly() && one.allVersions() && one.enabled());
    assertEquals(Optional.empty(), InventoryConfiguration.document(List.of()));
  }
}
