package coffer.bench.option;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a benchmark, grouped by sections of the help. */
public final class BenchmarkOptions {
  @Mixin WorkOptions work = new WorkOptions();

  @Mixin ServerOptions server = new ServerOptions();

  @Mixin SecondServerOptions second = new SecondServerOptions();

  @Mixin LimitOptions limit = new LimitOptions();

  @Mixin GrowthOptions growth = new GrowthOptions();

  @Mixin ResultOptions result = new ResultOptions();

  /** The workload. */
  @OptionSection("Workload (all combinations of work, size and connections)")
  static final class WorkOptions {
    @Option(
        names = "--work",
        paramLabel = "WORK,..",
        description =
            "put, get, head, delete, list (a page of ListObjectsV2), range, mixed (45 %% get, 15 %%"
                + " put, 10 %% delete, 30 %% head), multipart (a multipart upload), session"
                + " (CreateSession); all for every kind; ceiling for the client's own limit,"
                + " against a stub server")
    Optional<String> works = Optional.empty();

    @Option(
        names = "--size",
        paramLabel = "SIZE,..",
        description =
            "object size (default: 4KiB, for range 16MiB, for multipart 1GiB); head, delete, list"
                + " and session use only the first")
    Optional<String> sizes = Optional.empty();

    @Option(
        names = "--connections",
        paramLabel = "N,..",
        description = "number of connections, with one request in flight on each (default: 1)")
    String connections = "1";

    @Option(
        names = "--rate",
        paramLabel = "N",
        description =
            "operations per second on all connections together, whether or not the server keeps"
                + " up; latencies then count from the scheduled times (default: 0, as fast as"
                + " possible)")
    double rate;

    @Option(
        names = "--seconds",
        paramLabel = "N",
        description = "duration of a turn (default: 10, with --vs 6)")
    Optional<Integer> seconds = Optional.empty();

    @Option(
        names = "--warmup",
        paramLabel = "N",
        description = "seconds of warm-up for each side, not measured (default: 5)")
    int warmup = 5;

    @Option(
        names = "--turns",
        paramLabel = "N",
        description = "turns per side (default: 1, with --vs 5)")
    Optional<Integer> turns = Optional.empty();

    @Option(
        names = "--operations",
        paramLabel = "N",
        description = "limit of operations per turn (default: 0, no limit)")
    int operations;

    @Option(
        names = "--keys",
        paramLabel = "N",
        description =
            "number of objects to read (default: 1000); put writes 100 times as many before it"
                + " overwrites any, delete has 10 times as many per turn")
    int keys = 1000;

    @Option(
        names = "--space",
        paramLabel = "SIZE",
        description =
            "space for the objects of a case, which limits the number of large ones (default:"
                + " 4GiB)")
    String space = "4GiB";

    @Option(
        names = "--part-size",
        paramLabel = "SIZE",
        description = "part size of multipart (default: 16MiB)")
    String partSize = "16MiB";

    @Option(
        names = "--range-size",
        paramLabel = "SIZE",
        description = "size of range reads (default: 64KiB)")
    String rangeSize = "64KiB";

    @Option(
        names = "--list-keys",
        paramLabel = "N",
        description = "keys per page, 1 to 1000 (default: 1000)")
    int listKeys = 1000;

    @Option(
        names = "--errors",
        paramLabel = "N",
        description =
            "permitted number of failed operations per turn, which are not measured (default: 0)")
    int errors;

    @Option(
        names = "--written",
        description =
            "read the objects that an earlier run has written, without writing them again")
    boolean written;
  }

  /** Whether the objects to read are there already. */
  public boolean written() {
    return work.written;
  }

  /** The server to measure. */
  @OptionSection("Server")
  static final class ServerOptions {
    @Option(
        names = "--endpoint",
        paramLabel = "URL,..",
        description =
            "endpoints of the server; connections are distributed over them (default:"
                + " http://127.0.0.1:9000)")
    Optional<String> endpoints = Optional.empty();

    @Option(
        names = "--bucket",
        paramLabel = "NAME",
        description =
            "created if it does not exist; objects remain in it; names that end in --x-s3 are those"
                + " of directory buckets, used with sessions (default: bench--zone1-az1--x-s3)")
    String bucket = "bench--zone1-az1--x-s3";

    @Option(
        names = "--region",
        paramLabel = "NAME",
        description = "region for signatures (default: us-east-1)")
    String region = "us-east-1";

    @Option(
        names = "--sse",
        paramLabel = "WHICH",
        description =
            "server-side encryption: none (default: that of the bucket), s3, kms, kms:KEY, dsse or"
                + " c")
    String encryption = "none";

    @Option(
        names = "--unsigned-body",
        description = "does not sign the SHA-256 of bodies, like clients over TLS")
    boolean unsignedBody;

    @Option(
        names = "--ca",
        paramLabel = "FILE",
        description = "PEM file of trusted certificates (default: those of the JVM)")
    Optional<Path> certificates = Optional.empty();

    @Option(
        names = "--pids",
        paramLabel = "PID,..",
        description =
            "server processes whose CPU time and memory are measured (default: local processes"
                + " that listen at the endpoints)")
    String pids = "";

    @Option(names = "--name", paramLabel = "NAME", description = "name in reports")
    Optional<String> name = Optional.empty();
  }

  /** The second server of a comparison. */
  @OptionSection(
      "Second server, measured in turns with the first (default: the options of the first)")
  static final class SecondServerOptions {
    @Option(names = "--vs", paramLabel = "URL,..", description = "endpoints of the second server")
    Optional<String> endpoints = Optional.empty();

    @Option(
        names = "--at-once",
        description = "loads the servers at the same time, to compare their CPU time precisely")
    boolean atOnce;

    @Option(names = "--vs-bucket", paramLabel = "NAME", description = "see --bucket")
    Optional<String> bucket = Optional.empty();

    @Option(names = "--vs-region", paramLabel = "NAME", description = "see --region")
    Optional<String> region = Optional.empty();

    @Option(names = "--vs-sse", paramLabel = "WHICH", description = "see --sse")
    Optional<String> encryption = Optional.empty();

    @Option(names = "--vs-pids", paramLabel = "PID,..", description = "see --pids")
    String pids = "";

    @Option(names = "--vs-name", paramLabel = "NAME", description = "see --name (default: B)")
    String name = "B";

    @Option(
        names = "--before",
        paramLabel = "URL,..",
        description = "with --vs, endpoints of a third server: an earlier build of the first")
    Optional<String> before = Optional.empty();
  }

  /** The limits that results are compared with. */
  @OptionSection("Limits")
  static final class LimitOptions {
    @Option(
        names = "--ceiling-seconds",
        paramLabel = "N",
        description =
            "duration of the turns that measure the client's own limit before each case; there are"
                + " at least three (default: 1, 0 for none)")
    int ceilingSeconds = 1;

    @Option(
        names = "--limits",
        description =
            "measures the limits of this machine, and bare Pekko HTTP with each case, and prints"
                + " results as shares of these limits")
    boolean measured;

    @Option(
        names = "--limits-dir",
        paramLabel = "DIR",
        description = "folder to measure fsync in (default: the JVM's folder for temporary files)")
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** The scaling of the costs with nodes and objects. */
  @OptionSection("Growth")
  static final class GrowthOptions {
    @Option(
        names = "--scale",
        description =
            "runs the same work with increasing numbers of nodes and objects, and prints how the"
                + " cost of an operation grows: cost = c n^e; put overwrites existing objects, so"
                + " that their number is constant")
    boolean scale;

    @Option(
        names = "--objects",
        paramLabel = "N,..",
        description = "numbers of objects per bucket (default: 1000,10000,100000,1000000)")
    Optional<String> objects = Optional.empty();

    @Option(
        names = "--nodes",
        paramLabel = "N,..",
        description =
            "sizes of the clusters to start on this machine, one at a time (default: 1,3,6,9);"
                + " above 3, each zone has 3 nodes")
    Optional<String> nodes = Optional.empty();

    @Option(
        names = "--clusters",
        paramLabel = "URLS;..",
        description =
            "running clusters to measure instead, or --endpoint for a single one; a URL may contain"
                + " the bucket of its endpoint: http://host:9000/bucket")
    Optional<String> clusters = Optional.empty();

    @Option(
        names = "--cluster-dir",
        paramLabel = "DIR",
        description =
            "folder for the data of started clusters, which is kept (default: bench-clusters)")
    Optional<Path> folder = Optional.empty();

    @Option(
        names = "--cluster-port",
        paramLabel = "PORT",
        description = "port of the first node (default: 9700)")
    Optional<Integer> port = Optional.empty();
  }

  /** The files for results. */
  @OptionSection("Result files")
  static final class ResultOptions {
    @Option(names = "--csv", paramLabel = "FILE", description = "appends a line per turn")
    Optional<Path> csv = Optional.empty();

    @Option(
        names = "--html",
        paramLabel = "FILE",
        description = "writes a self-contained page with plots")
    Optional<Path> html = Optional.empty();
  }
}
