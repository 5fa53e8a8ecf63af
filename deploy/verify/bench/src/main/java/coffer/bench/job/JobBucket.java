package coffer.bench.job;

import coffer.bench.event.Server;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/** A bucket with objects of one size, and the jobs that work on it. */
record JobBucket(Server server, int objects) {
  static final String NAME = "objects";
  static final int CONNECTIONS = 16;
  static final String TAG = "<Key>by</Key><Value>bench</Value>";
  static final String TAGGING =
      "<S3PutObjectTagging><TagSet><member>" + TAG + "</member></TagSet></S3PutObjectTagging>";

  static final String COPY =
      "<S3PutObjectCopy><TargetResource>arn:aws:s3:::"
          + NAME
          + "</TargetResource><TargetKeyPrefix>copy</TargetKeyPrefix></S3PutObjectCopy>";

  private static final String ACCOUNT = "000000000000";
  private static final Duration POLL = Duration.ofMillis(100);
  private static final String TRUST =
      """
      {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole",
        "Principal": {"Service": "batchoperations.s3.amazonaws.com"}}}
      """;
  private static final String POLICY =
      """
      {"Statement": {"Effect": "Allow", "Action": ["s3:*", "kms:*"], "Resource": "*"}}
      """;

  /** A job yields to clients until the node has had none for five seconds. */
  private static final Duration PAUSE = Duration.ofSeconds(6);

  /** A request about one object. */
  interface Request {
    void send(Client client, String key) throws IOException;
  }

  /** A piece of work. */
  interface Step {
    void take() throws IOException, InterruptedException;
  }

  /** Creates the bucket, its objects and the role of its jobs. */
  void fill(int objectBytes) throws IOException, InterruptedException {
    try (var client = server.client(NAME)) {
      client.createBucket();
      client.iam("Action=CreateRole&RoleName=job&AssumeRolePolicyDocument=" + Client.encode(TRUST));
      client.iam(
          "Action=PutRolePolicy&RoleName=job&PolicyName=all&PolicyDocument="
              + Client.encode(POLICY));
    }
    var body = Body.ofLength(objectBytes);
    forEach((client, key) -> client.put(key, body));
  }

  /** Sends a request for each object, over all connections. */
  void forEach(Request request) throws IOException, InterruptedException {
    ParallelTask.each(
        CONNECTIONS,
        connection -> {
          try (var client = server.client(NAME)) {
            for (int number = connection; number < objects; number += CONNECTIONS) {
              request.send(client, key(number));
            }
          }
        });
  }

  private static String key(int number) {
    return "data/" + (1_000_000_000L + number);
  }

  /** Stores a manifest, which goes round the objects if it is longer; returns its element. */
  String manifest(int tasks) throws IOException {
    var rows = new StringBuilder();
    for (int task = 0; task < tasks; task++) {
      rows.append(NAME).append(',').append(key(task % objects)).append('\n');
    }
    try (var client = server.client(NAME)) {
      client.put("manifest", Body.of(rows.toString().getBytes(StandardCharsets.UTF_8)));
      var etag = Client.find(client.request("GET", "", "list-type=2&prefix=manifest", ""), "ETag");
      return """
      <Manifest><Spec><Format>S3BatchOperations_CSV_20180820</Format></Spec><Location>
      <ObjectArn>arn:aws:s3:::%s/manifest</ObjectArn><ETag>%s</ETag></Location></Manifest>
      """
          .formatted(NAME, etag.orElseThrow());
    }
  }

  /** Runs a job with a report of all tasks; fails unless so many have succeeded. */
  void run(String operation, String manifest, int tasks, Step meanwhile)
      throws IOException, InterruptedException {
    var request =
        """
        <CreateJobRequest><Operation>%s</Operation>%s
        <Report><Enabled>true</Enabled><Bucket>arn:aws:s3:::%s</Bucket></Report>
        <ClientRequestToken>%s</ClientRequestToken><Priority>1</Priority>
        <RoleArn>arn:aws:iam::%s:role/job</RoleArn></CreateJobRequest>
        """
            .formatted(operation, manifest, NAME, UUID.randomUUID(), ACCOUNT);
    try (var client = server.client(NAME)) {
      var id = Client.find(client.control(ACCOUNT, "POST", "jobs", request), "JobId").orElseThrow();
      var job = "";
      while (!job.contains("<TerminationDate>")) {
        meanwhile.take();
        Thread.sleep(POLL);
        job = client.control(ACCOUNT, "GET", "jobs/" + id, "");
      }
      if (!job.contains("<Status>Complete<") || !job.contains("Succeeded>" + tasks + "<")) {
        throw new IOException("the job has not done all its tasks: " + job);
      }
    }
  }

  /** Returns the objects per second of work on all of them, which begins on an idle node. */
  double rate(Step work) throws IOException, InterruptedException {
    Thread.sleep(PAUSE);
    long start = System.nanoTime();
    work.take();
    return objects * 1e9 / (double) (System.nanoTime() - start);
  }
}
