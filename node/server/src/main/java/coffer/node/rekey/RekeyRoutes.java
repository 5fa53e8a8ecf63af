package coffer.node.rekey;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import org.jspecify.annotations.Nullable;

/** The operations of the admin API that close a leak. */
public final class RekeyRoutes {
  /**
   * @param keyId the ID, ARN or alias of a KMS key
   * @param to the key that takes its objects; null if they stay, and get new material
   */
  public record Retire(String keyId, @Nullable String to, boolean dryRun) {}

  /** The input of {@link #REKEY}. */
  public record Rekey(boolean dryRun) {}

  record OneKey(String keyId) {}

  /**
   * @param stage null if the key was never retired
   */
  record Retirement(Run.@Nullable Stage stage, long startedMillis, long changedMillis) {}

  public static final AdminRoute<Retire, RekeyEvent> RETIRE =
      AdminRoute.post("keys/retire", "RetireKey", Retire.class, RekeyEvent.class).stream();

  /** It replaces the root credentials, whose new secret is only in the data folders. */
  public static final AdminRoute<Rekey, RekeyEvent> REKEY =
      AdminRoute.post("keys/rekey", "RekeyStore", Rekey.class, RekeyEvent.class).stream()
          .localOnly();

  static final AdminRoute<OneKey, Retirement> RETIREMENT =
      AdminRoute.get("keys/retirement", "DescribeKeyRetirement", OneKey.class, Retirement.class);

  static final AdminRoute<AdminRoute.None, NodeSteps.Standing> SYNCHRONIZE =
      AdminRoute.post(
              "keys/synchronize",
              "SynchronizeKeys",
              AdminRoute.None.class,
              NodeSteps.Standing.class)
          .readOnly();

  static final AdminRoute<NodeSteps.Step, RekeyEvent> STEP =
      AdminRoute.post("keys/step", "RunRekeyStep", NodeSteps.Step.class, RekeyEvent.class).stream();

  private RekeyRoutes() {}

  public static void addTo(AdminApi api, NodeSteps steps, RootSecrets secrets) {
    var keys = steps.keys();
    api.addStream(
        RETIRE,
        (input, call, lines) -> {
          steps.index().regionCaughtUp().toCompletableFuture().join();
          var key = keys.find(input.keyId(), api.operator());
          var to = input.to();
          var leak = new Leak(key.arn(), to == null ? null : keys.find(to, key.account()).arn());
          lead(new Rekeying(steps, secrets, leak, new Reporter(call, lines)), input.dryRun());
        });
    api.addStream(
        REKEY,
        (input, call, lines) ->
            lead(
                new Rekeying(steps, secrets, Leak.ROOT_KEY, new Reporter(call, lines)),
                input.dryRun()));
    api.add(
        RETIREMENT,
        (input, _) ->
            new Runs(keys.ring())
                .find(new Leak(keys.find(input.keyId(), api.operator()).arn(), null))
                .map(run -> new Retirement(run.stage(), run.startedMillis(), run.changedMillis()))
                .orElse(new Retirement(null, 0, 0)));
    api.add(SYNCHRONIZE, (_, _) -> steps.synchronize());
    api.addStream(STEP, (step, call, lines) -> steps.take(step, new Reporter(call, lines)));
  }

  /** Whether every node confirms that it obeys all changes of keys so far. Blocks. */
  public static boolean allObeyKeyRing(AdminCall call) {
    try {
      call.nodes().forEach(node -> call.ask(node, SYNCHRONIZE, AdminRoute.NONE));
      return true;
    } catch (AdminException unconfirmed) {
      return false;
    }
  }

  private static void lead(Rekeying rekeying, boolean dryRun) {
    if (dryRun) {
      rekeying.preview();
    } else {
      rekeying.run();
    }
  }
}
