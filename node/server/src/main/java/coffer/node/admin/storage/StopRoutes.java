package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operation that tells whether something may be stopped; see {@link StopCheck}.
 *
 * @param status blocks
 */
public record StopRoutes(Supplier<ClusterStatus> status) {
  /** What can be stopped. */
  public enum Kind {
    NODE,
    ZONE,
    DRIVE
  }

  /**
   * What is to be stopped.
   *
   * @param ofNode the node of a drive, if several have one of that name
   */
  public record Subject(
      Kind kind, String name, @Nullable String ofNode, boolean ignoreDirectoryBuckets) {
    public Subject {
      if (ofNode != null && kind != Kind.DRIVE) {
        throw new IllegalArgumentException("ofNode applies only to a drive");
      }
    }
  }

  /** The answer, with a clause for each objection. */
  public record Verdict(boolean ok, List<String> objections) {
    public static Verdict of(List<String> objections) {
      return new Verdict(objections.isEmpty(), objections);
    }
  }

  public static final AdminRoute<Subject, Verdict> OK_TO_STOP =
      AdminRoute.get("ok-to-stop", "GetOkToStop", Subject.class, Verdict.class);

  public void addTo(AdminApi api) {
    api.add(OK_TO_STOP, this::verdict);
  }

  private Verdict verdict(Subject asked, AdminCall call) {
    var check = new StopCheck(status.get(), !asked.ignoreDirectoryBuckets());
    var owner = Optional.ofNullable(asked.ofNode()).map(word -> LayoutRoutes.id(word, call));
    try {
      return Verdict.of(
          switch (asked.kind()) {
            case NODE -> check.node(LayoutRoutes.id(asked.name(), call));
            case ZONE -> check.zone(asked.name());
            case DRIVE -> check.drive(asked.name(), owner);
          });
    } catch (StartException unknown) {
      throw AdminException.notFound(Reason.of(unknown));
    }
  }
}
