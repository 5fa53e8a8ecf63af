package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import org.jspecify.annotations.Nullable;

/** The operation that lists unreadable objects. It names the keys of all accounts. */
public record CheckRoutes(StoreCheck check) {
  /**
   * What to check.
   *
   * @param bucket null for all
   * @param deep whether to read all data
   */
  public record Extent(@Nullable String bucket, boolean deep) {}

  public static final AdminRoute<Extent, CheckEvent> CHECK =
      AdminRoute.post("check", "CheckStore", Extent.class, CheckEvent.class).readOnly().stream();

  public void addTo(AdminApi api) {
    api.addStream(
        CHECK,
        (asked, _, lines) ->
            check.run(new Question.Check(asked.bucket(), asked.deep()), lines::accept));
  }
}
