package coffer.node.cli.option;

import java.util.function.BooleanSupplier;

/** The way by which a command reaches its store. */
public enum Route {
  /** The socket in the data folder of a node on this machine. */
  FOLDER,
  /** The S3 port of any node. */
  SERVER;

  /**
   * Chooses for a command line that names neither. This route counts unless only the other leads
   * anywhere. A folder counts while its node is stopped too: a command that was meant for it must
   * not reach the store that the AWS variables name for backups.
   */
  Route orTheOther(BooleanSupplier folderHasStore, BooleanSupplier awsNamesServer) {
    return switch (this) {
      case FOLDER ->
          folderHasStore.getAsBoolean() || !awsNamesServer.getAsBoolean() ? FOLDER : SERVER;
      case SERVER ->
          awsNamesServer.getAsBoolean() || !folderHasStore.getAsBoolean() ? SERVER : FOLDER;
    };
  }
}
