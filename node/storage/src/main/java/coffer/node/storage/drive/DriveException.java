package coffer.node.storage.drive;

/** The refusal to use or change a drive. Its message is a sentence for the operator. */
public final class DriveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DriveException(String message) {
    super(message);
  }
}
