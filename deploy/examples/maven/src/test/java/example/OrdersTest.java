package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.lab.Lab;
import coffer.lab.junit.CofferLab;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

@CofferLab(zoneIds = "use1-az4", config = "src/test/coffer.conf", strict = true, reset = true)
@NullMarked
final class OrdersTest {
  private static final String ORDERS = "orders--use1-az4--x-s3";
  private static final String RECEIPTS = "receipts";

  private final Lab lab;
  private final S3Client s3;

  OrdersTest(Lab lab) {
    this.lab = lab;
    var root = lab.credentials();
    var credentials = AwsBasicCredentials.create(root.accessKeyId(), root.secretAccessKey());
    s3 =
        S3Client.builder()
            .endpointOverride(lab.endpoint())
            .region(Region.of(lab.region()))
            .credentialsProvider(StaticCredentialsProvider.create(credentials))
            .build();
  }

  @AfterEach
  void closeClient() {
    s3.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"book", "lamp"})
  void eachTestBeginsWithoutOrders(String item) {
    put(ORDERS, item);
    assertEquals(List.of(item), keys(ORDERS));
  }

  @Test
  void receiptsExpireAfterAMonth() throws IOException {
    put(RECEIPTS, "book");
    lab.advance(Duration.ofDays(32));
    assertEquals(List.of(), keys(RECEIPTS));
  }

  @Nested
  final class WithFaults {
    @Test
    void anOrderSurvivesThrottling() throws IOException {
      lab.inject("slow-down next 1 of PutObject at use1-az4");
      put(ORDERS, "book");
      assertEquals(List.of(), lab.faults());
    }

    @Test
    void aReceiptFailsWhileItsKeyIsDisabled() throws IOException {
      var fault = lab.inject("key-disabled alias/receipts");
      assertEquals(List.of(fault), lab.faults());
      assertThrows(S3Exception.class, () -> put(RECEIPTS, "book"));
      lab.end(fault.number());
      put(RECEIPTS, "book");
    }
  }

  private void put(String bucket, String key) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString("1"));
  }

  private List<String> keys(String bucket) {
    var listing = s3.listObjectsV2(request -> request.bucket(bucket));
    return listing.contents().stream().map(S3Object::key).toList();
  }
}
