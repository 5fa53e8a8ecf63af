package coffer.http.s3.operation.replication;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.replication.Omission;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.Replications;
import coffer.store.replication.RuleLag;
import coffer.store.text.XmlWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * GetBucketReplicationStatus and ResyncBucketReplication, operations of Coffer. Both answer with
 * the lag of each rule, or of the one in the parameter {@code rule}.
 *
 * @param action the required IAM action, without its service prefix
 * @param resyncs whether it first starts a resync
 */
public record ReplicationStatusOperation(
    Access access, Replications replications, String action, boolean resyncs)
    implements S3Operation {
  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var named = call.request().query().first("rule");
    return access
        .authorizeControl(call, action)
        .thenCompose(
            bucket ->
                RuleParsing.OF_NODE
                    .of(ReplicationConfiguration.STORED, bucket)
                    .thenCompose(stored -> answer(bucket, rules(stored, named))));
  }

  private CompletionStage<S3Response> answer(Bucket bucket, List<ReplicationRule> rules) {
    CompletionStage<Void> begun = CompletableFuture.completedStage(null);
    if (resyncs) {
      for (var rule : rules) {
        begun = begun.thenCompose(_ -> replications.resync(bucket, rule));
      }
    }
    return begun
        .thenCompose(_ -> replications.lags(bucket, rules))
        .thenApply(
            lags -> {
              var xml = XmlWriter.document("ReplicationStatus");
              lags.forEach(lag -> write(xml, lag));
              return S3Response.xml(200, xml.bytes());
            });
  }

  private List<ReplicationRule> rules(
      Optional<ReplicationConfiguration> stored, Optional<String> named) {
    var rules =
        stored
            .orElseThrow(() -> new S3Exception(S3Error.ReplicationConfigurationNotFoundError))
            .rules()
            .stream()
            .filter(rule -> named.map(rule.id()::equals).orElse(true))
            .filter(rule -> rule.enabled() || !resyncs)
            .toList();
    if (rules.isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The bucket has no %sreplication rule%s."
              .formatted(resyncs ? "enabled " : "", named.isPresent() ? " with this ID" : ""));
    }
    return rules;
  }

  private static void write(XmlWriter xml, RuleLag lag) {
    var progress = lag.progress();
    xml.open("Rule")
        .text("ID", lag.rule().id())
        .text("Status", lag.rule().enabled() ? "Enabled" : "Disabled")
        .text("Destination", lag.rule().destination().name())
        .text("Waiting", Long.toString(lag.backlog().entries()))
        .text("LagBytes", Long.toString(lag.backlog().objectBytes()))
        .text("LagSeconds", Long.toString(lag.seconds()))
        .text("Dropped", Long.toString(lag.backlog().dropped() - lag.backlog().settled()))
        .text("Searching", Boolean.toString(lag.searching()))
        .text("Restored", Boolean.toString(progress.restored()))
        .text("Failed", Long.toString(progress.failed()))
        .text("LastRefusal", Optional.of(progress.lastRefusal()).filter(text -> !text.isEmpty()))
        .text("LastOutage", lag.outage());
    for (var omission : Omission.values()) {
      var versions = progress.leftOut().get(omission.reason());
      if (versions != null) {
        xml.open("LeftOut")
            .text("Reason", omission.reason())
            .text("Versions", versions.toString())
            .text("Description", omission.description())
            .close();
      }
    }
    var resync = progress.resync();
    if (resync != null) {
      xml.open("Resync")
          .text("Started", Instant.ofEpochMilli(resync.id()).toString())
          .text("Finished", Boolean.toString(resync.finished()))
          .text("Compared", Long.toString(resync.compared()))
          .text("Differed", Long.toString(resync.sent()))
          .close();
    }
    xml.close();
  }
}
