package coffer.simulation.standin;

import coffer.admin.AdminApi;
import coffer.http.Gateway;
import coffer.kms.service.KmsLink;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.SimulatedPeerNetwork;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.clock.Uptime;
import coffer.node.start.Clocks;
import coffer.node.start.Platform;
import coffer.node.start.RunningParts;
import coffer.node.storage.drive.Drives;
import coffer.outbound.TargetNetwork;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.time.Clock;
import org.apache.pekko.actor.typed.ActorSystem;

/** What a simulated node is given in place of a real machine's uptime, ports and disks. */
public final class SimulatedPlatform {
  /** A trial would measure the real machine, and so differ between two runs. */
  private static final DiskAccess DISKS =
      new DiskAccess() {
        @Override
        public boolean allowsDirectWrites() {
          return false;
        }
      };

  private SimulatedPlatform() {}

  private record HostUptime(Host host) implements Uptime {
    @Override
    public long boot() {
      return host.bootNanos();
    }

    @Override
    public long millis() {
      return Scheduler.current()
          .suspended()
          .plusNanos(Scheduler.current().nanos() - host.bootNanos())
          .toMillis();
    }
  }

  /** The platform of the calling process, which gets the parts of its node at each start. */
  public static Platform ofCurrentProcess() {
    var process = SimulatedProcess.current();
    var host = Host.current();
    var ports =
        new SimulatedPorts(process, host.network(), new SimulatedPeerNetwork(host.network()));
    process.put(PeerNetwork.class, ports.peers());
    return new Platform(
        Clocks.of(Clock.systemUTC(), new HostUptime(host)),
        ports,
        DISKS,
        KmsLink.DIRECT,
        TargetNetwork.OPEN,
        parts -> keep(process, parts));
  }

  private static void keep(SimulatedProcess process, RunningParts parts) {
    var s3 = parts.s3().orElseThrow();
    process.put(ActorSystem.class, parts.system());
    process.put(IndexNode.class, parts.index());
    process.put(Drives.class, parts.drives());
    process.put(AdminApi.class, parts.admin());
    process.put(Gateway.class, s3.gateway());
    process.put(Gateway.Dependencies.class, s3.stores());
  }
}
