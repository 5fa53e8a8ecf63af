package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.kms.service.KmsLink;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.clock.Uptime;
import coffer.outbound.TargetNetwork;
import coffer.stage.Reason;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node uses what it is given, and so shares nothing with another node in its JVM. */
final class PlatformIT {
  private static final Platform MACHINE = Platform.ofMachine(Clock.systemUTC());
  private static final IllegalStateException FAULT = new IllegalStateException("a fault");

  @TempDir private Path root;

  /** The things that a start uses one after the other. */
  private enum Failing {
    UPTIME,
    DISKS,
    OBSERVER,
    PORT_FOR_CLIENTS
  }

  private NodeConfiguration configuration(String name, boolean member) throws IOException {
    var words = new ArrayList<>(List.of("--data=" + root.resolve(name), "--port=0"));
    if (member) {
      words.addAll(List.of("--cluster-host=127.0.0.1", "--cluster-port=" + FreePorts.inARow(3)));
    }
    return NodeConfiguration.of(NodeOptions.parse(words.toArray(String[]::new)), Map.of());
  }

  private static Node start(NodeConfiguration configuration, Platform platform) {
    return Node.startFirst(configuration, platform, Supervision.byCaller(() -> {})).node();
  }

  private static Platform platform(
      Clocks clocks, Ports ports, DiskAccess disks, Consumer<RunningParts> observer) {
    return new Platform(clocks, ports, disks, KmsLink.DIRECT, TargetNetwork.OPEN, observer);
  }

  @Test
  void eachNodeHasItsOwnTimeAndDisks() throws IOException {
    var year = Duration.ofDays(365);
    var ahead =
        new Clocks(Clock.systemUTC(), Uptime.ofMachine(), _ -> year, UnaryOperator.identity());
    var full =
        new DiskAccess() {
          @Override
          public long usableBytes(Path folder, FileStore disk) throws IOException {
            return folder.endsWith("chunks") ? 0 : disk.getUsableSpace();
          }
        };
    var parts = new ArrayList<RunningParts>();
    try (var _ =
            start(configuration("odd", true), platform(ahead, Ports.SOCKETS, full, parts::add));
        var _ =
            start(
                configuration("usual", true),
                platform(MACHINE.clocks(), Ports.SOCKETS, DiskAccess.DIRECT, parts::add))) {
      assertEquals(List.of(true, false), parts.stream().map(of -> of.drives().isFull()).toList());
      var halfway = Instant.now().plus(year.dividedBy(2));
      assertEquals(
          List.of(true, false),
          parts.stream().map(of -> timeOfClients(of).isAfter(halfway)).toList());
    }
  }

  private static Instant timeOfClients(RunningParts parts) {
    return parts.s3().orElseThrow().stores().services().clock().instant();
  }

  @ParameterizedTest
  @EnumSource
  void failedStartLeavesFolderAndPortsFree(Failing failing) throws IOException {
    for (boolean member : List.of(false, true)) {
      var configuration = configuration("data-" + member, member);
      var refused =
          assertThrows(RuntimeException.class, () -> start(configuration, platform(failing)));
      assertTrue(Reason.of(refused).contains(FAULT.getMessage()), refused::toString);
      start(configuration, MACHINE).close();
    }
  }

  private static Platform platform(Failing failing) {
    var clocks = MACHINE.clocks();
    return switch (failing) {
      case UPTIME ->
          platform(
              Clocks.of(clocks.wall(), failingAt("millis", Uptime.class, clocks.uptime())),
              Ports.SOCKETS,
              DiskAccess.DIRECT,
              _ -> {});
      case DISKS ->
          platform(
              clocks,
              Ports.SOCKETS,
              failingAt("usableBytes", DiskAccess.class, DiskAccess.DIRECT),
              _ -> {});
      case OBSERVER ->
          platform(
              clocks,
              Ports.SOCKETS,
              DiskAccess.DIRECT,
              _ -> {
                throw FAULT;
              });
      case PORT_FOR_CLIENTS ->
          platform(
              clocks,
              failingAt("openToClients", Ports.class, Ports.SOCKETS),
              DiskAccess.DIRECT,
              _ -> {});
    };
  }

  private static <T> T failingAt(String name, Class<T> type, T real) {
    InvocationHandler calls =
        (_, method, arguments) -> {
          if (method.getName().equals(name)) {
            throw FAULT;
          }
          return method.invoke(real, arguments);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
