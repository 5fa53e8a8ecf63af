package coffer.bench.large;

import coffer.bench.turn.ServerProcesses;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocketFactory;

/**
 * Compares what an operation costs at the start and at the end of large contents: many objects
 * under one prefix, many versions of one key, many parts of one upload. Each pair is measured in
 * turns; a ratio near 1 means that the cost does not grow.
 */
public final class LargeBucket {
  private static final int WRITERS = 16;
  private static final int TURNS = 100;
  private static final int FEW = 1_000;
  private static final int PAGE = 1_000;
  private static final long BODY_BYTES = 1_024;

  private final Target target;
  private final SSLSocketFactory tls;
  private final PrintStream out;
  private final Body body = Body.ofLength(BODY_BYTES);

  /**
   * @param target its bucket is the large one; another with {@code -few} at its end has 1,000
   *     objects
   */
  public LargeBucket(Target target, SSLSocketFactory tls, PrintStream out) {
    this.target = target;
    this.tls = tls;
    this.out = out;
  }

  /** Measures with these numbers of objects, and of versions and parts. */
  public void run(int objects, int versions, int parts) throws IOException, InterruptedException {
    var few = target.in(target.bucket() + "-few");
    var processes = ServerProcesses.at(target.endpoints());
    int some = Math.min(objects, 10 * FEW);
    fill(few, FEW);
    fill(target, some);
    long before = processes.residentBytes();
    fill(target, objects);
    long after = processes.residentBytes();
    out.printf("%-62s %8s %8s %6s%n", "", "first ms", "last ms", "ratio");
    try (var large = new Client(target, 0, tls);
        var small = new Client(few, 0, tls)) {
      objects(large, small, objects);
      versions(small, versions);
      parts(small, parts);
    }
    out.printf(
        "memory: %d MB with %,d objects, %d MB with %,d, %d MB at the end%n",
        before >> 20, some, after >> 20, objects, processes.residentBytes() >> 20);
  }

  private static String key(long number) {
    return "prefix/%09d".formatted(number);
  }

  /** Writes the objects, unless an earlier run has. */
  private void fill(Target into, int count) throws IOException, InterruptedException {
    try (var client = new Client(into, 0, tls)) {
      client.createBucket();
      var last = "list-type=2&prefix=" + Client.encode(key(count - 1));
      if (client.request("GET", "", last, "").contains("<Key>")) {
        return;
      }
    }
    var next = new AtomicLong();
    ParallelTask.each(
        WRITERS,
        number -> {
          try (var client = new Client(into, number, tls)) {
            for (long i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
              client.put(key(i), body);
            }
          }
        });
  }

  private void objects(Client large, Client small, int count) throws IOException {
    print(
        "PUT in a bucket of %,d objects, of %,d".formatted(FEW, count),
        turn -> small.put(key(turn * 7L % FEW), body),
        turn -> large.put(key(turn * 7_919L % count), body));
    var last = "&start-after=" + Client.encode(key(count - PAGE - 1));
    for (var delimiter : new String[] {"", "&delimiter=%2F"}) {
      var query = "list-type=2&prefix=prefix%2F" + delimiter;
      print(
          "page of 1,000 of %,d objects%s"
              .formatted(count, delimiter.isEmpty() ? "" : ", delimiter"),
          turn -> page(large, query, "Key", PAGE),
          turn -> page(large, query + last, "Key", PAGE));
    }
    print(
        "folder of %,d objects, of %,d, as one common prefix".formatted(FEW, count),
        turn -> page(small, "list-type=2&delimiter=%2F", "CommonPrefixes", 1),
        turn -> page(large, "list-type=2&delimiter=%2F", "CommonPrefixes", 1));
  }

  private void versions(Client client, int count) throws IOException {
    client.request(
        "PUT",
        "",
        "versioning=",
        "<VersioningConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
            + "<Status>Enabled</Status></VersioningConfiguration>");
    var marker = new String[] {""};
    for (int i = 0; i < count; i++) {
      client.put("versions", body);
    }
    print(
        "PUT of a second version, of version %,d".formatted(count),
        turn -> {
          client.put("fresh/" + turn, body);
          client.put("fresh/" + turn, body);
        },
        turn -> {
          client.put("versions", body);
          client.put("versions", body);
        });
    var query = "versions=&prefix=versions";
    for (int left = count - PAGE; left >= PAGE; left -= PAGE) {
      var page = client.request("GET", "", query + marker[0], "");
      marker[0] =
          "&key-marker=versions&version-id-marker="
              + Client.find(page, "NextVersionIdMarker").orElse("");
    }
    print(
        "page of 1,000 of %,d versions of one key".formatted(count),
        turn -> page(client, query, "Version", PAGE),
        turn -> page(client, query + marker[0], "Version", PAGE));
    long start = System.nanoTime();
    double first = 0;
    int pages = 0;
    for (var page = page(client, query, "Version", 1); page.contains("<Version>"); pages++) {
      client.request("POST", "", "delete=", deletion(page));
      first = pages == 0 ? (System.nanoTime() - start) / 1e6 : first;
      page = client.request("GET", "", query, "");
    }
    double each = pages < 2 ? first : ((System.nanoTime() - start) / 1e6 - first) / (pages - 1);
    out.println(
        new Pairs(first, each)
            .line("DeleteObjects of 1,000 versions, the first, mean of the rest"));
  }

  private static String deletion(String page) {
    var xml = new StringBuilder("<Delete><Quiet>true</Quiet>");
    for (int at = page.indexOf("<Version>"); at >= 0; at = page.indexOf("<Version>", at + 1)) {
      var version = page.substring(at);
      xml.append("<Object><Key>versions</Key><VersionId>")
          .append(Client.find(version, "VersionId").orElseThrow())
          .append("</VersionId></Object>");
    }
    return xml.append("</Delete>").toString();
  }

  private void parts(Client client, int count) throws IOException {
    var begun = client.request("POST", "parts", "uploads=", "");
    var upload = "uploadId=" + Client.encode(Client.find(begun, "UploadId").orElseThrow());
    for (int part = 1; part <= count; part++) {
      client.request("PUT", "parts", "partNumber=" + part + "&" + upload, "part");
    }
    print(
        "UploadPart again, the first, number %,d".formatted(count),
        turn -> client.request("PUT", "parts", "partNumber=1&" + upload, "part"),
        turn -> client.request("PUT", "parts", "partNumber=" + count + "&" + upload, "part"));
    print(
        "page of 1,000 of %,d parts".formatted(count),
        turn -> page(client, "parts", upload, "Part", PAGE),
        turn ->
            page(client, "parts", upload + "&part-number-marker=" + (count - PAGE), "Part", PAGE));
    client.request("DELETE", "parts", upload, "");
  }

  private void print(String name, Pairs.Step first, Pairs.Step last) throws IOException {
    out.println(Pairs.measure(TURNS, first, last).line(name));
  }

  private static String page(Client client, String query, String element, int least)
      throws IOException {
    return page(client, "", query, element, least);
  }

  /** Requests a page and checks that it has as many elements as expected. */
  private static String page(Client client, String key, String query, String element, int least)
      throws IOException {
    var page = client.request("GET", key, query, "");
    int found = page.split("<" + element + ">", -1).length - 1;
    if (found < least) {
      throw new IOException("a page with %d of %d: %s".formatted(found, least, query));
    }
    return page;
  }
}
