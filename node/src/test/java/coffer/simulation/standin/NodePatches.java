package coffer.simulation.standin;

import coffer.kms.asymmetric.CryptoLibrary;
import coffer.simulation.jvm.Replace;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Changes what a node is not given by its {@link SimulatedPlatform}: two waits of an hour, a native
 * source of randomness, and the watch of real threads.
 */
public final class NodePatches {
  private NodePatches() {}

  @Replace({"sun.nio.ch.Net#socket", "sun.nio.ch.Net#serverSocket"})
  @SuppressWarnings("DoNotCallSuggester") // Only patched code calls it.
  static void refuseSocket() {
    throw new AssertionError("a simulated node opens a real socket: give its caller a stand-in");
  }

  /** No run lasts for the hour that passes between two sweeps. */
  @Replace("coffer.node.storage.quarantine.PastGrace#again")
  static Optional<Duration> pauseOfSweep() {
    return Optional.of(Duration.ofSeconds(30));
  }

  /** Garbage that a slow clock has dated would otherwise wait for an hour too. */
  @Replace("coffer.node.runtime.clock.QueueHead#date")
  static Instant headOfQueue() {
    return Instant.EPOCH;
  }

  /** The native library has a source of randomness of its own. */
  @Replace("coffer.kms.asymmetric.CryptoLibrary#load")
  static CryptoLibrary cryptoOfTheJdk() {
    return new CryptoLibrary(Optional.empty());
  }

  @Replace("coffer.node.runtime.dispatch.CarrierWatch#check")
  static void watchNoThreads() {}
}
