package coffer.node.importer.object;

import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.node.importer.hidden.HiddenKeys;
import coffer.node.importer.object.KeyPlan.Missing;
import coffer.node.importer.object.KeyPlan.Present;
import coffer.node.importer.object.KeyPlan.Step;
import coffer.node.importer.object.KeyPlan.Taken;
import coffer.node.importer.report.Tally;
import coffer.node.importer.report.Tally.Outcome;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.SideFailure;
import coffer.stage.Reason;
import coffer.store.StoreException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The execution of the plans of a bucket's keys. What fails for one version is reported, and the
 * work goes on; what would fail for all is thrown.
 */
record KeyWork(Job job, SourceBucket source, HiddenKeys hidden, Deletions deletions, Tally tally) {
  /** So many versions that are denied, and none that arrives, show a lack of rights to all. */
  private static final int DENIALS_MAX = 100;

  private String subject(Version version) {
    return version.nameIn(source.name());
  }

  /** Whether the listings alone settle the key, as they do for most keys of a repeated run. */
  boolean isSettled(KeyPlan plan) {
    return plan.surplus().isEmpty()
        && plan.steps().stream()
            .allMatch(step -> step instanceof Present both && !counterpart(both).needsRequests());
  }

  private Counterpart counterpart(Present both) {
    return new Counterpart(job, source, both.source(), both.target());
  }

  void run(KeyPlan plan) {
    for (var step : plan.steps()) {
      var version = step.source();
      var counted = new AtomicLong();
      LongConsumer partDone =
          bytes -> {
            counted.addAndGet(bytes);
            job.progress().done(0, bytes);
          };
      guarded(version, () -> Optional.of(carryOut(step, partDone)))
          .ifPresent(outcome -> tally.add(outcome, version.size()));
      job.progress().done(1, version.size() - counted.get());
    }
    plan.surplus().forEach(one -> count(one.target(), () -> survey(one, plan)));
  }

  /** The second pass, after {@link #run} has counted what is due. */
  void remove(KeyPlan plan) {
    for (var surplus : plan.surplus()) {
      var version = surplus.target();
      if (surplus.writer() == Ownership.Writer.THIS_SOURCE) {
        count(version, () -> Optional.of(removed(version)));
      }
    }
  }

  private void count(Version version, Supplier<Optional<Outcome>> work) {
    guarded(version, work).ifPresent(outcome -> tally.add(outcome, 0));
  }

  private Outcome carryOut(Step step, LongConsumer partDone) {
    var version = step.source();
    return switch (step) {
      case Taken taken -> throw new VersionCopy.Unfit(conflict(taken.target()));
      case Missing missing -> copy(missing, partDone);
      case Present both -> {
        job.table().add(source.name(), version.key(), version.id(), both.target().id());
        yield compare(counterpart(both));
      }
    };
  }

  private String conflict(Version other) {
    if (source.ownership().of(other) == Ownership.Writer.UNKNOWN) {
      return "the target has an object from an unrecorded source under this key (--overwrite"
          + " replaces it)";
    }
    return "the target has an object "
        + other.source().map(from -> "from " + from.name()).orElse("of its own")
        + " under this key";
  }

  private Outcome copy(Missing step, LongConsumer partDone) {
    var version = step.source();
    job.limits().begin();
    var copy = new VersionCopy(job, source, step);
    if (job.mode() == Job.Mode.COPY) {
      copy.copy(partDone);
      job.table().add(source.name(), version.key(), version.id(), step.newId());
    } else {
      copy.check();
    }
    if (job.verbose()) {
      job.report().planned(subject(version) + (version.isMarker() ? ", a delete marker" : ""));
    }
    return Outcome.COPIED;
  }

  private Outcome compare(Counterpart both) {
    if (!both.needsRequests()) {
      return Outcome.UNCHANGED;
    }
    job.limits().begin();
    return both.update() ? Outcome.UPDATED : Outcome.UNCHANGED;
  }

  /** Only what came from this source can be deleted. Empty leaves it to the second pass. */
  private Optional<Outcome> survey(KeyPlan.Surplus surplus, KeyPlan plan) {
    var version = surplus.target();
    if (surplus.writer() == Ownership.Writer.OTHER) {
      if (plan.steps().isEmpty()) {
        job.report().onlyInTarget(subject(version));
      } else {
        job.report()
            .note(
                subject(version),
                "a client or another source wrote it, and this source has the key too");
      }
      return Optional.of(Outcome.FOREIGN);
    }
    if (!job.deletes()) {
      return Optional.of(kept(version));
    }
    boolean isGone = false;
    try {
      requireGone(version);
      isGone = true;
    } finally {
      if (!isGone) {
        deletions.doubt();
      }
    }
    if (surplus.writer() == Ownership.Writer.UNKNOWN) {
      throw new VersionCopy.Unfit(
          "the source lacks it, but who wrote it was not recorded (--overwrite deletes it)");
    }
    deletions.countDue(subject(version));
    return Optional.empty();
  }

  private void requireGone(Version version) {
    if (hidden.hasTraceOf(version.key())) {
      throw new VersionCopy.Unfit(
          "it is kept: MinIO does not list it, but its drives have remains of it");
    }
    if (!source.lacks(version)) {
      throw new VersionCopy.Unfit("it is kept: the source does not list it, but still has it");
    }
  }

  private Outcome kept(Version version) {
    job.report().note(subject(version), "the source does not list it, and the target keeps it");
    return Outcome.GONE;
  }

  private Outcome removed(Version version) {
    requireGone(version);
    if (!deletions.take()) {
      throw new VersionCopy.Unfit("it is kept: more has gone from the source during the run");
    }
    if (job.mode() == Job.Mode.COPY) {
      delete(version);
    }
    job.report().deleted(subject(version), job.verbose() || version.isMarker() && version.isNull());
    return Outcome.DELETED;
  }

  private void delete(Version version) {
    // A client may have replaced a version null since it was listed.
    if (version.isNull()
        && version.isMarker()
        && Listings.inTarget(job.target(), source.name(), version.key()).versions().stream()
            .noneMatch(now -> now.isNull() && now.looksLike(version))) {
      throw new SourceBucket.Overtaken();
    }
    var condition =
        version.isNull() && !version.isMarker()
            ? Map.of("if-match", '"' + version.etag() + '"')
            : Map.<String, String>of();
    try {
      job.target()
          .send(
              "DELETE",
              source.path(version.key()),
              Map.of("versionId", version.id()),
              condition,
              new byte[0]);
    } catch (SideFailure failed) {
      if (failed.isGeneral() || failed.remote().isPassing()) {
        throw failed;
      }
      if (!failed.isAbsence()) {
        throw new VersionCopy.Unfit("the source has deleted it, and " + failed.getMessage());
      }
    }
  }

  private Optional<Outcome> guarded(Version version, Supplier<Optional<Outcome>> work) {
    try {
      return work.get();
    } catch (SourceBucket.Overtaken changed) {
      return Optional.of(overtaken(version));
    } catch (VersionCopy.Unfit | StoreException | Listings.Unreadable unfit) {
      return Optional.of(failed(version, Reason.of(unfit)));
    } catch (SideFailure failure) {
      failure.throwIfGeneral(source.name());
      return Optional.of(
          failure.side() == source.side()
              ? ofSource(version, failure)
              : ofTarget(version, failure));
    }
  }

  private Outcome ofSource(Version version, SideFailure failure) {
    if (failure.isAbsence() || Set.of(405, 416).contains(failure.status())) {
      return overtaken(version);
    }
    if (failure.remote().isPassing()) {
      // One damaged object must not stop every run.
      source.requireUp();
    }
    return failed(version, failure.needsCustomerKey() ? CopyHeaders.NEEDS_KEY : Reason.of(failure));
  }

  private Outcome ofTarget(Version version, SideFailure failure) {
    boolean full = failure.remote().code().contains("Quota");
    boolean allDenied =
        failure.status() == 403
            && tally.count(Outcome.LEFT_BEHIND) >= DENIALS_MAX
            && tally.count(Outcome.COPIED) + tally.count(Outcome.UNCHANGED) == 0;
    if (full || allDenied || failure.status() < 400 || failure.remote().isPassing()) {
      throw new StartException(subject(version) + ": " + failure.getMessage());
    }
    return failed(version, Reason.of(failure));
  }

  private Outcome overtaken(Version version) {
    if (source.stillLists(version)) {
      return failed(version, "the source lists it, but a read gets nothing or another ETag");
    }
    job.report().note(subject(version), "it has changed or gone since it was listed");
    return Outcome.OVERTAKEN;
  }

  private Outcome failed(Version version, String reason) {
    job.report().leftBehind(subject(version), reason);
    return Outcome.LEFT_BEHIND;
  }
}
