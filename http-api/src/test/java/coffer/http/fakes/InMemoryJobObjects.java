package coffer.http.fakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.batch.manifest.Manifests;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.job.Destination;
import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.Task;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of jobs in the bucket {@code files}, and one bucket to list. */
public final class InMemoryJobObjects implements JobObjects {
  public static final String BUCKET = "files";

  /** In the order in which they were first written. Two runners may write one report at once. */
  public final Map<String, byte[]> files = Collections.synchronizedMap(new LinkedHashMap<>());

  /** In the order of a listing. */
  public final List<ListedVersion> versions = new ArrayList<>();

  public Bucket source = Samples.bucket("data");
  public SseAlgorithm encryption = SseAlgorithm.AES256;

  /** The most that one read returns. */
  public int readBytesMax = Integer.MAX_VALUE;

  private int open;

  public Manifest.Location put(String key, byte[] content) {
    files.put(key, content);
    return find(BUCKET, key, Optional.empty()).location();
  }

  public byte[] content(String key) {
    return Optional.ofNullable(files.get(key))
        .orElseThrow(() -> new JobException("NoSuchKey", key));
  }

  /** All tasks, which must be the same whether or not the reading is interrupted at each page. */
  public List<Task> tasks(Manifest manifest) {
    var whole = tasks(manifest, Integer.MAX_VALUE);
    assertEquals(whole, tasks(manifest, 1));
    return whole;
  }

  private List<Task> tasks(Manifest manifest, int pagesAtOnce) {
    var tasks = new ArrayList<Task>();
    var position = Optional.<String>empty();
    do {
      try (var source = Manifests.open(manifest, position, this)) {
        int pages = 0;
        do {
          var page = source.next();
          assertTrue(page.tasks().size() <= 1000);
          tasks.addAll(page.tasks());
          position = page.next();
        } while (position.isPresent() && ++pages < pagesAtOnce);
      } finally {
        assertEquals(0, open, "streams left open");
      }
    } while (position.isPresent());
    return tasks;
  }

  @Override
  public Found find(String bucket, String key, Optional<String> versionId) {
    assertEquals(BUCKET, bucket);
    var content = content(key);
    var etag = Integer.toHexString(Arrays.hashCode(content));
    return new Found(
        new Manifest.Location(bucket, key, versionId, etag), content.length, encryption);
  }

  @Override
  public InputStream read(Found object, long offset) {
    var content = content(object.location().key());
    open++;
    return new ByteArrayInputStream(content, (int) offset, content.length) {
      private boolean closed;

      @Override
      public synchronized int read(byte[] into, int at, int length) {
        return super.read(into, at, Math.min(length, readBytesMax));
      }

      @Override
      public synchronized int available() {
        return 0;
      }

      @Override
      public void close() {
        open -= closed ? 0 : 1;
        closed = true;
      }
    };
  }

  @Override
  public Manifest.Location write(
      Destination destination, String key, String contentType, byte[] content) {
    assertTrue(content.length <= FILE_BYTES_MAX);
    return put(key, content);
  }

  @Override
  public Bucket source(Manifest.Generated manifest) {
    return source;
  }

  @Override
  public Objects.VersionListing listVersions(Objects.VersionQuery query) {
    var all = versions.stream().filter(one -> one.key().startsWith(query.prefix())).toList();
    int from = query.afterVersionId().map(Integer::parseInt).orElse(0);
    int to = Math.min(all.size(), from + query.limit());
    var next = Optional.of(to).filter(end -> end < all.size());
    return new Objects.VersionListing(
        all.subList(from, to),
        List.of(),
        next.map(end -> all.get(end - 1).key()),
        next.map(String::valueOf));
  }
}
