package coffer.node.cli.importer.object;

import coffer.kms.stage.Reason;
import coffer.node.cli.importer.object.KeyPlan.Missing;
import coffer.node.cli.importer.object.KeyPlan.Present;
import coffer.node.cli.importer.object.KeyPlan.Step;
import coffer.node.cli.importer.object.KeyPlan.Taken;
import coffer.node.cli.importer.report.Tally;
import coffer.node.cli.importer.report.Tally.Outcome;
import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.StartException;
import coffer.node.config.remote.copy.CopyHeaders;
import coffer.node.config.remote.listing.Version;
import coffer.store.StoreException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The execution of the plans of a bucket's keys. What fails for one version is reported, and the
 * work goes on; what would fail for all is thrown.
 */
record KeyWork(Job job, SourceBucket source, Tally tally) {
  static String subject(SourceBucket bucket, Version version) {
    return bucket.name()
        + "/"
        + version.key()
        + (version.isNull() ? "" : " version " + version.id());
  }

  /** Whether the listings alone settle the key, as they do for most keys of a repeated run. */
  boolean isSettled(KeyPlan plan) {
    return job.mode() != Job.Mode.VERIFY
        && plan.surplus().isEmpty()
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
      tally.add(guarded(version, () -> carryOut(step, partDone)), version.size());
      job.progress().done(1, version.size() - counted.get());
    }
    plan.surplus().forEach(version -> tally.add(guarded(version, () -> surplus(version)), 0));
  }

  private Outcome carryOut(Step step, LongConsumer partDone) {
    var version = step.source();
    return switch (step) {
      case Taken taken ->
          throw new VersionCopy.Unfit("the target has an object of its own under this key");
      case Missing missing when job.mode() == Job.Mode.VERIFY ->
          differs(version, "the target lacks it");
      case Missing missing -> copy(missing, partDone);
      case Present both -> {
        job.table().add(source.name(), version.key(), version.id(), both.target().id());
        yield compare(counterpart(both));
      }
    };
  }

  private Outcome copy(Missing step, LongConsumer partDone) {
    var version = step.source();
    job.begin();
    var copy = new VersionCopy(job, source, step);
    if (job.mode() == Job.Mode.COPY) {
      copy.copy(partDone);
      job.table().add(source.name(), version.key(), version.id(), step.newId());
    } else {
      copy.check();
    }
    if (job.verbose()) {
      job.report()
          .planned(subject(source, version) + (version.isMarker() ? ", a delete marker" : ""));
    }
    return Outcome.COPIED;
  }

  private Outcome compare(Counterpart both) {
    if (job.mode() == Job.Mode.VERIFY) {
      job.begin();
      return both.difference().map(reason -> differs(both.source(), reason)).orElse(Outcome.EQUAL);
    }
    if (!both.needsRequests()) {
      return Outcome.UNCHANGED;
    }
    job.begin();
    return both.update() ? Outcome.UPDATED : Outcome.UNCHANGED;
  }

  /** Only what an import wrote is deleted, and only if the source, asked for it, lacks it too. */
  private Outcome surplus(Version version) {
    if (!Positions.isImported(version)) {
      return Outcome.FOREIGN;
    }
    if (job.mode() == Job.Mode.VERIFY) {
      return differs(version, "the source no longer has it");
    }
    if (!job.deletes()) {
      return Outcome.GONE;
    }
    if (!source.lacks(version)) {
      return Outcome.OVERTAKEN;
    }
    if (job.mode() == Job.Mode.COPY) {
      delete(version);
    }
    if (job.verbose()) {
      job.report().line("delete: " + subject(source, version));
    }
    return Outcome.DELETED;
  }

  private void delete(Version version) {
    // A client may have replaced a version null since it was listed.
    var condition =
        version.isNull()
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

  private Outcome guarded(Version version, Supplier<Outcome> work) {
    try {
      return work.get();
    } catch (SourceBucket.Overtaken changed) {
      return overtaken(version);
    } catch (VersionCopy.Unfit | StoreException unfit) {
      return failed(version, Reason.of(unfit));
    } catch (SideFailure failure) {
      if (failure.isGeneral()) {
        throw failure;
      }
      return failure.side() == source.side()
          ? ofSource(version, failure)
          : ofTarget(version, failure);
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
    boolean needsKey =
        failure.status() == 400 && Reason.of(failure).contains("Server Side Encryption");
    return failed(version, needsKey ? CopyHeaders.NEEDS_KEY : Reason.of(failure));
  }

  private Outcome ofTarget(Version version, SideFailure failure) {
    boolean full = failure.remote().code().contains("Quota");
    if (full || !Set.of(400, 404, 409).contains(failure.status())) {
      throw new StartException(subject(source, version) + ": " + failure.getMessage());
    }
    return failed(version, Reason.of(failure));
  }

  private Outcome overtaken(Version version) {
    return job.mode() == Job.Mode.VERIFY
        ? differs(version, "it changed during the run")
        : Outcome.OVERTAKEN;
  }

  private Outcome failed(Version version, String reason) {
    if (job.mode() == Job.Mode.VERIFY) {
      return differs(version, reason);
    }
    job.report().leftBehind(subject(source, version), reason);
    return Outcome.LEFT_BEHIND;
  }

  private Outcome differs(Version version, String reason) {
    job.report().differs(subject(source, version), reason);
    return Outcome.DIFFERENT;
  }
}
