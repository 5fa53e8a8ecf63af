package coffer.http.event.targets;

import coffer.http.error.S3Errors;
import coffer.http.event.webhook.PostException;
import coffer.http.event.webhook.Webhooks;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.operation.EventTargetHost;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamParameters;
import coffer.kms.ring.KeyRing;
import coffer.stage.Reason;
import coffer.store.StoreException;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.TargetFailures;
import coffer.store.event.TargetSecrets;
import coffer.store.event.TargetTrial;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import coffer.store.replication.ProgressRows;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operations on webhooks and sites.
 *
 * @param trial tries a site, or a bucket there
 */
public record TargetOperations(
    KeyRing ring,
    AccountDirectory accounts,
    TargetSecrets secrets,
    Outboxes outboxes,
    TargetFailures failures,
    Webhooks webhooks,
    BiFunction<Site, Optional<String>, CompletionStage<TargetTrial>> trial)
    implements EventTargetHost {
  /** Of each kind. A webhook has two threads. */
  static final int TARGETS_MAX = 100;

  static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][\\w.-]{0,254}");

  /** The targets of one kind, and how a call defines one. */
  private record Kind<T extends OperatorTarget>(
      String prefix, Targets<T> stored, BiFunction<Definition, Optional<T>, T> define) {
    String id(IamParameters parameters) {
      return prefix + parameters.name("Name", 64);
    }

    Targets.Versioned<T> named(IamParameters parameters) {
      var id = id(parameters);
      return stored
          .find(id)
          .orElseThrow(
              () -> new IamException(Code.NoSuchEntity, "The target " + id + " cannot be found."));
    }

    Stream<OperatorTarget> all() {
      return stored.list(prefix).stream().map(Targets.Versioned::target);
    }
  }

  private Kind<Webhook> ofWebhooks() {
    return new Kind<>(Webhook.KIND, new Targets<>(ring, Webhook.class), Definition::webhook);
  }

  private Kind<Site> ofSites() {
    return new Kind<>(Site.KIND, new Targets<>(ring, Site.class), Definition::site);
  }

  @Override
  public CompletionStage<Fields> perform(String operation, IamCall call) {
    return outboxes
        .backlogs()
        .thenCompose(backlogs -> perform(operation, call, new Description(backlogs, failures)))
        .exceptionallyCompose(TargetOperations::inIamsTerms);
  }

  private CompletionStage<Fields> perform(String operation, IamCall call, Description shown) {
    if (operation.equals("ListTargets")) {
      var all = Stream.concat(ofSites().all(), ofWebhooks().all()).map(shown::of).toList();
      return CompletableFuture.completedFuture(new Fields().with("Targets", all));
    }
    var given = call.parameters();
    Kind<?> kind = given.required("Kind", 16).equals("site") ? ofSites() : ofWebhooks();
    return switch (operation) {
      case "CreateTarget" -> create(kind, given).thenApply(shown::answer);
      case "UpdateTarget" -> update(kind, given).thenApply(shown::answer);
      case "GetTarget" ->
          CompletableFuture.completedFuture(shown.answer(kind.named(given).target()));
      case "TestTarget" -> test(kind.named(given).target(), call);
      case "PurgeTarget" -> purge(kind.named(given).target(), shown);
      case "DeleteTarget" -> delete(kind, given, shown);
      default -> throw new IllegalArgumentException(operation);
    };
  }

  private <T extends OperatorTarget> CompletionStage<T> create(Kind<T> kind, IamParameters given) {
    var target = kind.define.apply(new Definition(given, accounts, secrets), Optional.empty());
    if (kind.stored.find(target.id()).isPresent()) {
      throw new IamException(
          Code.EntityAlreadyExists, "The target " + target.id() + " already exists.");
    }
    if (kind.all().count() >= TARGETS_MAX) {
      throw new IamException(
          Code.LimitExceeded, "Cannot exceed quota for targets of a kind: " + TARGETS_MAX);
    }
    return kind.stored.store(target, 0).thenApply(written -> unlessOvertaken(written, target));
  }

  private <T extends OperatorTarget> CompletionStage<T> update(Kind<T> kind, IamParameters given) {
    var was = kind.named(given);
    var target =
        kind.define.apply(new Definition(given, accounts, secrets), Optional.of(was.target()));
    return kind.stored
        .store(target, was.version())
        .thenApply(written -> unlessOvertaken(written, target))
        .thenCompose(
            stored ->
                stored instanceof Site now
                        && was.target() instanceof Site before
                        && !now.endpoint().equals(before.endpoint())
                    ? new ProgressRows(ring).siteMoved(now).thenApply(_ -> stored)
                    : CompletableFuture.completedStage(stored));
  }

  private CompletionStage<Fields> test(OperatorTarget target, IamCall call) {
    var bucket = call.parameters().optional("Bucket", 255);
    if (bucket
        .filter(name -> target instanceof Webhook || !BUCKET.matcher(name).matches())
        .isPresent()) {
      throw new IamException(Code.InvalidInput, "Bucket must be the name of a bucket at a site.");
    }
    var tried =
        switch (target) {
          case Site site -> trial.apply(site, bucket);
          case Webhook webhook ->
              post(webhook, call).thenApply(fault -> new TargetTrial(fault, Optional.empty()));
        };
    return tried.thenApply(
        found ->
            new Fields()
                .with("Delivered", found.fault().isEmpty())
                .with("Reason", found.fault().map(TargetFailures::printable))
                .with("Encrypts", found.encrypts()));
  }

  private CompletionStage<Optional<String>> post(Webhook webhook, IamCall call) {
    return webhooks
        .test(webhook, call.origin().requestId())
        .handle(
            (done, failure) ->
                Optional.ofNullable(failure).map(of -> PostException.of(of).reason()));
  }

  /** The versions behind a site's events would stay pending for ever. */
  private CompletionStage<Fields> purge(OperatorTarget target, Description shown) {
    if (target instanceof Site) {
      throw new IamException(
          Code.InvalidInput,
          "Only webhooks can be purged. For a site, see coffer replication --help.");
    }
    return outboxes
        .purge(target.id())
        .thenApply(done -> new Fields().with("Events", shown.waiting(target.id())));
  }

  private CompletionStage<Fields> delete(Kind<?> kind, IamParameters given, Description shown) {
    var was = kind.named(given);
    var id = was.target().id();
    long waiting = shown.waiting(id);
    if (!given.flag("Force") && waiting > 0) {
      throw new IamException(
          Code.DeleteConflict,
          "The backlog of %s is not empty (%d waiting). --force drops it.".formatted(id, waiting));
    }
    return kind.stored
        .delete(id, was.version())
        .thenApply(written -> unlessOvertaken(written, new Fields().with("Events", waiting)));
  }

  private static <T> T unlessOvertaken(boolean written, T answer) {
    if (!written) {
      throw new IamException(
          Code.ConcurrentModification, "Another request has changed the target. Please try again.");
    }
    return answer;
  }

  private static CompletionStage<Fields> inIamsTerms(Throwable failure) {
    return CompletableFuture.failedFuture(
        S3Errors.cause(failure) instanceof StoreException unavailable
            ? new IamException(Code.ServiceUnavailable, Reason.of(unavailable))
            : failure);
  }
}
