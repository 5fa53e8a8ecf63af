package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.BindException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[/127.0.0.1:80] Permission denied|choose a port above 1023, or start the node with"
            + " CAP_NET_BIND_SERVICE",
        "Address already in use|stop the process that uses it (ss -ltnp), or choose another port",
        "Cannot assign requested address|choose an address of this machine (ip address)",
      })
  void messageHasTheRemedy(String cause, String remedy) {
    var failed = new CompletionException(new BindException(cause));
    assertEquals(
        "cannot listen on 127.0.0.1:80: " + cause + ": " + remedy,
        ListenFailure.of("127.0.0.1", 80, failed).getMessage());
  }
}
