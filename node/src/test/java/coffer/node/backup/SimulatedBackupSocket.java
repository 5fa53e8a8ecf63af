package coffer.node.backup;

import coffer.node.backup.service.BackupService;
import coffer.node.backup.service.NodeCall;
import coffer.node.runtime.scratch.Scratch;
import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.jvm.hook.Hooks;
import coffer.simulation.machine.DiskPatches;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Lets the commands for backups call the node in whose process they run, in place of a socket. */
public final class SimulatedBackupSocket {
  private static final String CONNECTION = "coffer.node.backup.NodeConnection#";
  private static final int HEAD_BYTES = 1 + Integer.BYTES;

  /** What the node keeps for one connection. */
  private record Session(BackupService service, AutoCloseable restored, Object reads) {
    private static final Field ATTACHMENT =
        Internals.field(NodeConnection.class, Internals.ATTACHMENT);
  }

  private SimulatedBackupSocket() {}

  @After("coffer.node.backup.service.BackupService#start")
  static void listen(BackupService service) {
    SimulatedProcess.current().put(BackupService.class, service);
  }

  private static boolean isListening(BackupService service) {
    return !Internals.<ExecutorService>get(service, "threads").isShutdown();
  }

  @Replace(CONNECTION + "<init>")
  static void useNoSocket() {}

  @Replace(CONNECTION + "find")
  static Optional<NodeConnection> connect(Path data) {
    return SimulatedProcess.current()
        .find(BackupService.class)
        .filter(SimulatedBackupSocket::isListening)
        .map(
            service -> {
              Object calls = Internals.get(service, "calls");
              var session =
                  new Session(
                      service,
                      Internals.call(Internals.method(calls.getClass(), "restoredBlobs", 0), calls),
                      Internals.call(Internals.method(calls.getClass(), "chunkReads", 0), calls));
              var connection = Internals.create(NodeConnection.class, data, null);
              Internals.set(Internals.field(NodeConnection.class, "data"), connection, data);
              Internals.set(Session.ATTACHMENT, connection, session);
              return connection;
            });
  }

  @Replace(CONNECTION + "call(Lcoffer/node/backup/service/NodeCall;[B")
  static byte[] call(NodeConnection connection, NodeCall call, byte[] with) throws IOException {
    Session session = Internals.get(Session.ATTACHMENT, connection);
    if (!isListening(session.service())) {
      throw new NodeConnection.CallException("the node has stopped", null);
    }
    var out = new ByteArrayOutputStream();
    Internals.call(
        Internals.method(BackupService.class, "answer", 4),
        session.service(),
        call.with(with),
        session.restored(),
        session.reads(),
        new DataOutputStream(out));
    var frame = out.toByteArray();
    var answer = Arrays.copyOfRange(frame, HEAD_BYTES, frame.length);
    if (frame[0] != BackupService.DONE) {
      throw new NodeConnection.CallException(new String(answer, StandardCharsets.UTF_8), null);
    }
    return answer;
  }

  @Replace(CONNECTION + "close")
  static void close(NodeConnection connection) throws Exception {
    Internals.<Session>get(Session.ATTACHMENT, connection).restored().close();
  }

  @Replace("coffer.node.backup.Pace#take")
  static @Nullable Object takeRounded(Pace pace, long bytes) throws IOException {
    long rounded = DiskPatches.roundedSize(bytes);
    if (rounded == bytes) {
      return Hooks.PROCEED;
    }
    pace.take(rounded);
    return null;
  }

  /** The real process differs between two JVMs. */
  @Replace("coffer.node.backup.place.ProcessMark#of")
  static String noProcessMark() {
    return "";
  }

  /** A command that is killed must leave nothing outside the folder of the run. */
  @Replace("coffer.node.runtime.scratch.Scratch#temporary")
  static Scratch temporaryScratch() throws IOException {
    return Scratch.in(Host.ROOT.resolve("scratch" + Scheduler.current().nanos()));
  }
}
