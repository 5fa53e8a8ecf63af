package coffer.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.lab.Lab;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandVariablesTest {
  private final Map<String, String> variables = new HashMap<>();

  @ParameterizedTest
  @CsvSource({
    "AWS_MAX_ATTEMPTS, 1",
    "AWS_RETRY_MODE, standard",
    "AWS_REQUEST_CHECKSUM_CALCULATION, when_required",
    "AWS_EC2_METADATA_DISABLED, true",
    "AWS_S3_BUCKET, orders",
    "AWS_KMS_KEY_ID, alias/orders",
    "AWS_CONFIG_FILE, /dev/null",
    "AWS_REGION, us-east-1",
    "DATABASE_SECRET, mine"
  })
  void theProgramKeepsItsSettings(String name, String value) {
    variables.put(name, value);
    assertEquals(Optional.empty(), direct());
    assertEquals(value, variables.get(name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AWS_ACCESS_KEY",
        "AWS_SECRET_KEY",
        "AWS_SESSION_TOKEN",
        "AWS_SECURITY_TOKEN",
        "AWS_PROFILE",
        "AWS_DEFAULT_PROFILE",
        "AWS_CONFIG_FILE",
        "AWS_SHARED_CREDENTIALS_FILE",
        "AWS_CREDENTIAL_EXPIRATION",
        "AWS_ROLE_ARN",
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
        "AWS_EC2_METADATA_SERVICE_ENDPOINT",
        "AWS_ENDPOINT",
        "AWS_ENDPOINT_URL_S3",
        "AWS_S3_ENDPOINT",
        "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"
      })
  void whatLeadsToOtherCredentialsOrEndpointsIsRemoved(String name) {
    variables.put(name, "real");
    assertEquals(Optional.of("removed " + name), direct());
    assertFalse(variables.containsKey(name));
  }

  @Test
  void changesAreToldByNameAndWithoutValues() {
    variables.put("AWS_SECRET_ACCESS_KEY", "real");
    variables.put("AWS_REGION", "eu-west-1");
    variables.put("AWS_QUEUE_URL", "https://sqs.eu-west-1.amazonaws.com/1/orders");
    assertEquals(
        Optional.of("replaced AWS_REGION, AWS_SECRET_ACCESS_KEY; removed AWS_QUEUE_URL"), direct());
    assertEquals("key", variables.get("AWS_SECRET_ACCESS_KEY"));
  }

  private Optional<String> direct() {
    var endpoint = URI.create("http://127.0.0.1:1");
    return CommandVariables.direct(
        variables, endpoint, "us-east-1", new Lab.Credentials("id", "key"), Optional.empty());
  }
}
