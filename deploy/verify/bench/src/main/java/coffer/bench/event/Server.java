package coffer.bench.event;

import coffer.bench.turn.ServerProcesses;
import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.util.List;

/** A running server, and the calls that give it buckets, targets and rules. */
public record Server(String name, Process process, Endpoint endpoint, Credentials root) {
  /** A new connection, as the root user. */
  public Client client(String bucket) {
    var encryption = new Encryption.BucketDefault();
    var target = new Target(name, List.of(endpoint), bucket, "us-east-1", root, encryption, false);
    return new Client(target, 0, TrustedCertificates.ofJvm());
  }

  long cpuMicros() {
    return ServerProcesses.of(List.of(process.pid())).cpuMicros();
  }

  void createBucket(String bucket) throws IOException {
    try (var client = client(bucket)) {
      client.createBucket();
    }
  }

  void createVersionedBucket(String bucket) throws IOException {
    createBucket(bucket);
    configure(
        bucket,
        "versioning",
        "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
  }

  void createWebhook(String webhook, String url) throws IOException {
    createTarget("Kind=webhook&Name=" + webhook + "&Endpoint=" + Client.encode(url));
  }

  void createSite(Server site) throws IOException {
    createTarget(
        "Kind=site&Name=%s&Endpoint=%s&AccessKeyId=%s&Secret=%s"
            .formatted(
                site.name,
                Client.encode(site.endpoint.toString()),
                site.root.accessKeyId(),
                site.root.secret()));
  }

  private void createTarget(String form) throws IOException {
    try (var client = client("")) {
      client.iam("Action=CreateTarget&" + form);
    }
  }

  /** Sends all creations and deletions in the bucket to the webhook. Coffer takes MinIO's ARN. */
  void notify(String bucket, String webhook) throws IOException {
    configure(
        bucket,
        "notification",
        """
        <NotificationConfiguration><QueueConfiguration><Queue>arn:minio:sqs::%s:webhook</Queue>
        <Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event>
        </QueueConfiguration></NotificationConfiguration>
        """
            .formatted(webhook));
  }

  /** Replicates the bucket to the site's bucket of the same name. */
  void replicate(String bucket, Server site) throws IOException {
    configure(
        bucket,
        "replication",
        """
        <ReplicationConfiguration><Role>arn:coffer:site:::%s</Role><Rule><ID>all</ID>
        <Status>Enabled</Status><Prefix></Prefix>
        <Destination><Bucket>arn:aws:s3:::%s</Bucket></Destination></Rule></ReplicationConfiguration>
        """
            .formatted(site.name, bucket));
  }

  private void configure(String bucket, String setting, String xml) throws IOException {
    try (var client = client(bucket)) {
      client.request("PUT", "", setting + "=", xml);
    }
  }
}
