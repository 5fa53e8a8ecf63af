package coffer.iam.operation;

/** The parts of the server that some operations of IAM need beside the key ring. */
public record IamHosts(
    KeyImportHost keyImport, EventTargetHost targets, KeyDependentsHost dependents) {
  /** Those of a server with neither S3 nor an operator. */
  public static final IamHosts NONE = withoutS3(KeyImportHost.NONE);

  public static IamHosts withoutS3(KeyImportHost keyImport) {
    return new IamHosts(keyImport, EventTargetHost.NONE, KeyDependentsHost.NONE);
  }
}
