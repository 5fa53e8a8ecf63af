package coffer.lab.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AwsHostsTest {
  private final AwsHosts hosts = new AwsHosts(List.of("zone1-az1", "zone2-az1"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3.amazonaws.com",
        "photos.s3.amazonaws.com",
        "s3.us-east-1.amazonaws.com",
        "photos.s3.dualstack.us-east-1.amazonaws.com",
        "point-000000000000.s3-accesspoint.us-east-1.amazonaws.com",
        "lab--zone2-az1--x-s3.s3express-zone2-az1.us-east-1.amazonaws.com",
        "lab--zone2-az1--x-s3.s3express-fips-zone2-az1.us-east-1.amazonaws.com",
        "s3express-control.us-east-1.amazonaws.com",
        "s3express-control-fips.us-east-1.amazonaws.com",
        "000000000000.s3-control.us-east-1.amazonaws.com",
        "sts.amazonaws.com",
        "sts.us-east-1.amazonaws.com",
        "kms.us-east-1.amazonaws.com",
        "iam.amazonaws.com",
        "sqs.us-east-1.amazonaws.com"
      })
  void theServicesOfTheLabAreAnswered(String host) {
    assertEquals(Optional.empty(), hosts.refusal(AwsHosts.REGION, host));
  }

  @ParameterizedTest
  @CsvSource({
    "photos.s3.eu-west-1.amazonaws.com, use that in place of eu-west-1",
    "s3-us-gov-west-1.amazonaws.com, use that in place of us-gov-west-1",
    "b--use1-az4--x-s3.s3express-use1-az4.us-east-1.amazonaws.com, 'in zone1-az1, zone2-az1'",
    "b--use1-az4--x-s3.s3express-fips-use1-az4.us-east-1.amazonaws.com, no zone use1-az4",
    "my.photos.s3.us-east-1.amazonaws.com, needs path style",
    "dynamodb.us-east-1.amazonaws.com, forwards nothing",
    "s3.amazonaws.com.example, forwards nothing",
    "nots3.amazonaws.com, forwards nothing",
    "amazonaws.com, forwards nothing",
    "localhost, forwards nothing",
    "127.0.0.1, forwards nothing"
  })
  void otherHostsAreRefusedWithARemedy(String host, String remedy) {
    var refusal = hosts.refusal(AwsHosts.REGION, host).orElseThrow();
    assertTrue(refusal.contains(remedy), refusal);
  }
}
