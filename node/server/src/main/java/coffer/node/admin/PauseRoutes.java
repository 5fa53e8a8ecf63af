package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import java.io.IOException;

/** The operation that ends the pause of a store that was restored or copied. */
public final class PauseRoutes {
  public static final AdminRoute<AdminRoute.None, Resumed> RESUME =
      AdminRoute.post("resume", "ResumeStore", AdminRoute.None.class, Resumed.class);

  /** The pause, as a node knows it. */
  public interface Pause {
    boolean isRestoring();

    /** Returns whether there was one. Blocks. */
    boolean end() throws IOException;
  }

  public record Resumed(boolean wasPaused) {}

  private PauseRoutes() {}

  public static void addTo(AdminApi api, Pause pause) {
    api.add(
        RESUME,
        (_, _) -> {
          if (pause.isRestoring()) {
            throw AdminException.conflict("a restore has not ended: repeat coffer restore first");
          }
          return new Resumed(pause.end());
        });
  }
}
