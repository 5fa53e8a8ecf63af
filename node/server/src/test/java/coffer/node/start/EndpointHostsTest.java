package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EndpointHostsTest {
  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.7", "2001:db8:0:0:0:0:0:7", "node-1.example.org"})
  void hostIsNamedBesideTheDomains(String host) {
    assertEquals(List.of("localhost", host), EndpointHosts.of(List.of("localhost"), host));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fe80::1%1", "example.org."})
  void hostThatNoCertificateCanNameIsLeftOut(String host) {
    assertEquals(List.of(), EndpointHosts.of(List.of(), host));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "[::]"})
  void allAddressesAreThoseThatOtherMachinesCanDial(String host) {
    var machine =
        Stream.of("127.0.0.1", "192.0.2.7", "fe80::1", "2001:db8::7%1")
            .map(InetAddress::ofLiteral)
            .toList();
    assertEquals(
        List.of("192.0.2.7", "2001:db8:0:0:0:0:0:7"),
        EndpointHosts.of(List.of(), host, () -> machine));
  }
}
