package coffer.node.start;

import coffer.kms.service.KmsLink;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.clock.Uptime;
import coffer.outbound.TargetNetwork;
import java.time.Clock;
import java.util.function.Consumer;

/**
 * What a node is given instead of reaching for it: its clocks, ports and disks, and the ways to its
 * key service and its targets. A real node has those {@linkplain #ofMachine of its machine}. The
 * simulation and the lab pass their own, and no option, variable or route of a node can.
 *
 * @param observer gets the parts of the node at each start, before the port for clients opens
 */
public record Platform(
    Clocks clocks,
    Ports ports,
    DiskAccess disks,
    KmsLink keyService,
    TargetNetwork targets,
    Consumer<RunningParts> observer) {

  /** The machine that runs this process, with a wall clock of the caller's choice. */
  public static Platform ofMachine(Clock wall) {
    return new Platform(
        Clocks.of(wall, Uptime.ofMachine()),
        Ports.SOCKETS,
        DiskAccess.DIRECT,
        KmsLink.DIRECT,
        TargetNetwork.OPEN,
        _ -> {});
  }
}
