package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.kms.rootkey.RootKeyException;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.node.config.seal.RefusedPinException;
import coffer.node.index.log.DamagedLogException;
import coffer.node.peer.tls.TlsException;
import coffer.node.storage.ChunkStoreException;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.LoggerFactory;

/** The one place where the failure of a command becomes the line that its user reads. */
public final class CommandFailure {
  private CommandFailure() {}

  /** A refused PIN has an exit status of its own, by which a supervisor knows not to restart. */
  public static int status(RuntimeException failed) {
    return StageFailure.cause(failed) instanceof RefusedPinException
        ? RefusedPinException.EXIT_STATUS
        : 1;
  }

  /** A failure that an operator cannot act on is also logged, with its stack trace. */
  public static String message(RuntimeException failed) {
    return switch (StageFailure.cause(failed)) {
      case StartException _,
          AdminException _,
          RemoteFailure _,
          StoreException _,
          RootKeyException _,
          TlsException _,
          DamagedLogException _,
          ChunkStoreException _,
          UncheckedIOException _,
          IOException _ ->
          Reason.of(failed);
      default -> {
        LoggerFactory.getLogger(CommandFailure.class).error("unexpected failure", failed);
        yield "unexpected failure: " + Reason.of(failed);
      }
    };
  }
}
