package coffer.bench.job;

import coffer.bench.event.Servers;
import coffer.bench.turn.Spread;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Jobs in turns with a client that sends the same requests over 16 connections. */
public record JobSpeed(int objects, int objectBytes, int turns, PrintStream out) {

  /** An operation, for a job and for a client. */
  private record Case(String name, String operation, JobBucket.Request request) {}

  /** Prints the rates of each operation. A first turn warms up. */
  public void run(Servers servers) throws IOException, InterruptedException {
    var bucket = new JobBucket(servers.coffer("coffer", ""), objects);
    bucket.fill(objectBytes);
    var manifest = bucket.manifest(objects);
    for (var one : cases(bucket)) {
      var ofClient = new ArrayList<Double>();
      var ofJob = new ArrayList<Double>();
      var ratios = new ArrayList<Double>();
      for (int turn = 0; turn <= turns; turn++) {
        double client = bucket.rate(() -> bucket.forEach(one.request()));
        double job = bucket.rate(() -> bucket.run(one.operation(), manifest, objects, () -> {}));
        if (turn > 0) {
          ofClient.add(client);
          ofJob.add(job);
          ratios.add(job / client);
        }
      }
      var ratio = Spread.of(ratios);
      out.printf(
          "%-10s job %,7.0f/s, client %,7.0f/s, ratio %.2f (%.2f to %.2f)%n",
          one.name(),
          Spread.of(ofJob).median(),
          Spread.of(ofClient).median(),
          ratio.median(),
          ratio.low(),
          ratio.high());
    }
  }

  private static List<Case> cases(JobBucket bucket) throws IOException {
    var tags = "<Tagging><TagSet><Tag>" + JobBucket.TAG + "</Tag></TagSet></Tagging>";
    String encryption;
    try (var client = bucket.server().client(JobBucket.NAME)) {
      encryption =
          """
          <ObjectEncryption><SSE-KMS><KMSKeyArn>%s</KMSKeyArn>
          <BucketKeyEnabled>true</BucketKeyEnabled></SSE-KMS></ObjectEncryption>
          """
              .formatted(client.createKey());
    }
    return List.of(
        new Case(
            "tag",
            JobBucket.TAGGING,
            (client, key) -> client.request("PUT", key, "tagging=", tags)),
        new Case("copy", JobBucket.COPY, (client, key) -> client.copy(key, "copy/" + key)),
        new Case(
            "rewrap",
            "<S3UpdateObjectEncryption>" + encryption + "</S3UpdateObjectEncryption>",
            (client, key) -> client.request("PUT", key, "encryption=", encryption)));
  }
}
