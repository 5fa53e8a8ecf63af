package coffer.node.importer.iam;

import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.config.StartException;
import coffer.node.importer.report.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The import of an archive of {@code mc admin cluster iam export} into the caller's account. */
public final class IamImport {
  private final MinioExport export;
  private final Optional<String> root;

  private IamImport(MinioExport export, Optional<String> root) {
    this.export = export;
    this.root = root;
  }

  /**
   * Reads and validates the whole archive.
   *
   * @throws StartException naming what is wrong with it
   */
  public static IamImport read(Path archive) {
    return new IamImport(ExportReader.read(archive), Optional.empty());
  }

  /**
   * Names the access key of the source. Service accounts of a parent that the archive lacks are
   * activated only if it is this one, which is then MinIO's root user.
   */
  public IamImport withRoot(String accessKeyId) {
    return new IamImport(export, Optional.of(accessKeyId));
  }

  /**
   * Makes the target match the archive. All is read and decided before the first write.
   *
   * @throws StartException if the target refuses a call or stops answering
   */
  public void run(SignedClient target, boolean dryRun, Report report) {
    run(
        new IamClient(
            (action, parameters) ->
                target.query(
                    action.equals("GetCallerIdentity") ? "sts" : "iam", action, parameters)),
        dryRun,
        report);
  }

  void run(IamClient iam, boolean dryRun, Report report) {
    for (var call : calls(iam, report)) {
      try {
        if (!dryRun) {
          iam.call(call.action(), call.parameters());
        }
      } catch (RemoteFailure failed) {
        throw new StartException(
            "the import of users stopped at %s: %s; some keys may be inactive until it is run again"
                .formatted(call, failed.getMessage()));
      }
      if (!call.what().isEmpty()) {
        report.planned(call.what());
      }
    }
  }

  private List<Changes.Call> calls(IamClient iam, Report report) {
    try {
      var account = IamClient.text(iam.call("GetCallerIdentity", Map.of()), "Account");
      var target = TargetAccount.read(iam);
      var plan = new Planner(export, target, report).plan(root);
      var changes = new Changes(plan, target, account);
      var keys = new KeyChanges(plan, target, changes, iam, report);
      return Stream.of(keys.before(), changes.calls(), keys.after()).flatMap(List::stream).toList();
    } catch (RemoteFailure failed) {

      throw new StartException(
          "the target cannot import users, and none was changed: " + failed.getMessage());
    }
  }
}
