package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import coffer.node.peer.tls.IssuedPem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;

/** Real clients that reach a node through the proxies of the manual. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class ProxyIT {
  private StartedServer server;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    var settings = "trusted-proxies = [\"127.0.0.1\"], access-log.enabled = true";
    var file = Files.writeString(folder.resolve("coffer.conf"), settings);
    server = StartedServer.embedded("--config", file.toString());
  }

  @AfterAll
  void stop() throws IOException {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy"})
  void clientsAndGuardsWorkThrough(String program, @TempDir Path folder) throws Exception {
    IssuedPem.of("127.0.0.1").writeTo(folder);
    var authority = Files.writeString(folder.resolve("ca.pem"), IssuedPem.AUTHORITY);
    try (var proxy = ManualProxy.start(program, folder, server.port());
        var s3 = server.s3(proxy.http())) {
      // Without TLS this client signs each chunk.
      var content = Bytes.of(1, 3_000_000);
      s3.createBucket(b -> b.bucket(program));
      s3.putObject(b -> b.bucket(program).key("chunks"), RequestBody.fromBytes(content));
      assertArrayEquals(
          content, s3.getObjectAsBytes(b -> b.bucket(program).key("chunks")).asByteArray());

      var environment =
          Map.of(
              "AWS_CA_BUNDLE", authority.toString(),
              "PROXY", program,
              "PLAIN_URL", proxy.http().toString(),
              "NODE_URL", server.endpoint().toString(),
              "NODE_DATA", server.data().toString());
      new PythonScript("test_proxy.py", environment, List.of()).run(server, proxy.https());
    }
  }
}
