package coffer.lab;

import coffer.lab.cluster.Topology;
import coffer.lab.fault.InjectedFault;
import coffer.lab.fault.Injection;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A running lab, as commands, tests and HTTP reach it. Safe for use by several threads. */
public interface Lab {

  /**
   * A zone and its endpoint.
   *
   * @param name for example {@code zone1-az1}
   */
  record Zone(String name, URI endpoint) {}

  /** The root user's credentials, for clients. */
  record Credentials(String accessKeyId, String secretAccessKey) {
    @Override
    public String toString() {
      return accessKeyId;
    }
  }

  /** Returns the nodes and zones, which faults may name. */
  Topology topology();

  /** Returns the endpoint that reaches all zones. */
  URI endpoint();

  /** Returns all zones, ordered by name. */
  List<Zone> zones();

  Credentials credentials();

  /** Returns the region for which clients sign their requests. */
  String region();

  /**
   * Injects a fault at once. It ends after its duration, or else when the lab is healed.
   *
   * @throws IOException if the fault could not be injected; nothing of it remains
   */
  InjectedFault inject(Injection injection) throws IOException;

  /**
   * Injects a fault at once, for example {@code zone-down zone1-az1 for 30s}.
   *
   * @throws IllegalArgumentException with a suggestion, if a name or a value is wrong
   * @throws IOException if the fault could not be injected; nothing of it remains
   */
  InjectedFault inject(String fault) throws IOException;

  /** Returns the faults that are under way, in the order in which they began. */
  List<InjectedFault> faults();

  /**
   * Ends one fault, unless it is over. Others may remain, so this does not wait for the cluster.
   *
   * @param number as in {@link InjectedFault#number}
   * @throws IllegalArgumentException if no fault ever had this number
   */
  void end(int number) throws IOException;

  /**
   * Ends all faults, and waits until the cluster serves again.
   *
   * @throws IOException if it does not within two minutes
   */
  void heal() throws IOException;

  /** Begins anew to decide by chance which requests later faults touch. */
  void seed(long seed);

  /**
   * Ends all faults, and returns the store and its clock to their state after the lab's start. The
   * endpoints and the root credentials stay. Clients that have cached a session must be made again.
   */
  void reset() throws IOException;

  /**
   * Moves the store's clock forward, so that whatever becomes due in that time happens at once.
   * Clients still sign with the real time.
   *
   * @throws IllegalArgumentException if the time is negative or too long
   */
  void advance(Duration time) throws IOException;

  /** Returns the time on the store's clock. */
  Instant now();
}
