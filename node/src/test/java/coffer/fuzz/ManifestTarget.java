package coffer.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.batch.manifest.Cells;
import coffer.http.batch.manifest.Manifests;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.job.Destination;
import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.Task;
import coffer.store.object.Objects;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A job's manifest in CSV, or a {@code manifest.json} followed by a zero byte and the packed file
 * that all its entries name. Its tasks must come back from the cells of a report.
 */
public final class ManifestTarget implements FuzzTarget {
  private static final Manifest.Location LIST =
      new Manifest.Location("files", "list", Optional.empty(), "etag");
  private static final Manifest CSV = new Manifest.Csv(LIST, List.of());

  /** What gzip expands to costs memory by right, so only the first pages are read. */
  private static final int PAGES_MAX = 3;

  @Override
  public boolean accepts(byte[] input) {
    int zero = new String(input, ISO_8859_1).indexOf(0);
    List<Task> tasks;
    try {
      tasks =
          zero < 0
              ? tasks(CSV, new Stored(input, input))
              : tasks(
                  new Manifest.Inventory(LIST),
                  new Stored(
                      Arrays.copyOf(input, zero),
                      Arrays.copyOfRange(input, zero + 1, input.length)));
    } catch (JobException refused) {
      return false;
    }
    var report = tasks.stream().map(Cells::of).collect(Collectors.joining("\n")).getBytes(UTF_8);
    var again = tasks(CSV, new Stored(report, report));
    assertEquals(tasks, again);
    return true;
  }

  /** Goes on from the saved position after each page. */
  private static List<Task> tasks(Manifest manifest, Stored objects) {
    var tasks = new ArrayList<Task>();
    var position = Optional.<String>empty();
    for (int pages = 0; pages == 0 || (position.isPresent() && pages < PAGES_MAX); pages++) {
      try (var source = Manifests.open(manifest, position, objects)) {
        var page = source.next();
        tasks.addAll(page.tasks());
        position = page.next();
      }
    }
    return tasks;
  }

  private record Stored(byte[] list, byte[] file) implements JobObjects {
    private byte[] content(String key) {
      return key.equals(LIST.key()) ? list : file;
    }

    @Override
    public Found find(String bucket, String key, Optional<String> versionId) {
      var location = new Manifest.Location(bucket, key, versionId, LIST.etag());
      return new Found(location, content(key).length, SseAlgorithm.AES256);
    }

    @Override
    public InputStream read(Found object, long offset) {
      var content = content(object.location().key());
      return new ByteArrayInputStream(content, (int) offset, content.length);
    }

    @Override
    public Manifest.Location write(Destination to, String key, String type, byte[] content) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Bucket source(Manifest.Generated manifest) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Objects.VersionListing listVersions(Objects.VersionQuery query) {
      throw new UnsupportedOperationException();
    }
  }
}
