package coffer.node.config.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

final class JsonServiceTest {
  @Test
  void portWithoutTlsIsNamedWhenTheClientWrapsTheFailure() {
    var service = new JsonService("the key", URI.create("https://127.0.0.1:1"), Optional.empty());
    var wrapped =
        new IOException(
            "HTTP/1.1 header parser received no bytes",
            new SSLException("Unrecognized SSL message, plaintext connection?"));
    assertEquals(
        "the key does not use TLS: its URL must begin with http://",
        service.failure(wrapped).getMessage());
  }
}
