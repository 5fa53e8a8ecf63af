package coffer.audit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The search in this node's audit log, from the newest record backwards. Each call reads a limited
 * part, on a thread of the log's own.
 */
public final class AuditHistory implements AuditSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AuditHistory.class);
  private static final long STEP_BYTES_MAX = 32L << 20;
  private static final int ANSWER_BYTES_MAX = 1 << 20;
  private static final int WAITING_MAX = 64;
  private static final int ATTEMPTS = 5;

  /** Records are written in the order of their times but for so many seconds. */
  private static final int DISORDER_SECONDS = 60;

  private final Path log;
  private final long stepBytes;
  private final ThreadPoolExecutor thread;

  /**
   * @param log the current file
   */
  public AuditHistory(Path log) {
    this(log, STEP_BYTES_MAX);
  }

  AuditHistory(Path log, long stepBytes) {
    this.log = log;
    this.stepBytes = stepBytes;
    thread =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().name("coffer-audit-search").daemon().factory());
    thread.allowCoreThreadTimeOut(true);
  }

  @Override
  public CompletionStage<AuditStep> search(AuditQuery query, String from) {
    try {
      var position = from.isEmpty() ? AuditPosition.END : AuditPosition.parse(from);
      return CompletableFuture.supplyAsync(() -> step(query, position), thread);
    } catch (IllegalArgumentException malformed) {
      return CompletableFuture.failedFuture(malformed);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(new AuditBusyException());
    }
  }

  private AuditStep step(AuditQuery query, AuditPosition from) {
    try {
      return new Step(query).read(from);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read the audit log", failed);
    }
  }

  /** A file of the log by the number of its first record. */
  private record Numbered(long number, Path path) {}

  /** The files with records, newest first. */
  private List<Numbered> files() throws IOException {
    for (int attempt = 1; true; attempt++) {
      var files = new ArrayList<Numbered>();
      try {
        long current = AuditFiles.first(log);
        for (var file : AuditFiles.full(log)) {
          files.addFirst(new Numbered(AuditFiles.number(file), file));
        }
        if (Files.size(log) > 0) {
          files.addFirst(new Numbered(current, log));
        }
        if (AuditFiles.first(log) == current) {
          return files;
        }
      } catch (NoSuchFileException renamed) {
        LOG.debug("the audit log begins a new file");
      }
      if (attempt == ATTEMPTS) {
        return files;
      }
    }
  }

  /** One call's reading. */
  private final class Step {
    private final AuditQuery query;
    private final List<byte[]> needles;
    private final List<AuditStep.Found> found = new ArrayList<>();
    private long reached = Long.MAX_VALUE;
    private long read;
    private long answerBytes;
    private String begun = "";

    Step(AuditQuery query) {
      this.query = query;
      this.needles = query.needles();
    }

    AuditStep read(AuditPosition from) throws IOException {
      for (var file : files()) {
        if (file.number() > from.file() || !Files.exists(file.path())) {
          continue;
        }
        try (var lines = new BackwardLines(file.path())) {
          long end = file.number() == from.file() ? from.offset() : Long.MAX_VALUE;
          lines.before(Math.min(end, lines.endOf(query.last() + DISORDER_SECONDS)));
          if (begun.isEmpty()) {
            begun = new AuditPosition(file.number(), lines.offset()).text();
          }
          if (!read(file.number(), lines)) {
            return answer(new AuditPosition(file.number(), lines.offset()).text());
          }
          if (reached < query.first() - DISORDER_SECONDS) {
            break;
          }
        }
      }
      return answer("");
    }

    private AuditStep answer(String next) {
      var from = begun.isEmpty() ? AuditPosition.BEGINNING.text() : begun;
      return new AuditStep(from, found, next, reached);
    }

    /** Reads a file until its beginning, or a time before the query's; false at a limit. */
    private boolean read(long number, BackwardLines lines) throws IOException {
      for (var line = lines.next(); line.isPresent(); line = lines.next()) {
        long second = BackwardLines.second(line.get(), 0);
        reached = second < 0 ? reached : Math.min(reached, second);
        if (reached < query.first() - DISORDER_SECONDS) {
          return true;
        }
        read += line.get().length;
        if (second >= query.first() && second <= query.last()) {
          add(line.get(), new AuditPosition(number, lines.offset()));
        }
        if (found.size() == query.max() || answerBytes > ANSWER_BYTES_MAX || read > stepBytes) {
          return false;
        }
      }
      return true;
    }

    private void add(byte[] line, AuditPosition before) {
      for (var needle : needles) {
        if (!AuditQuery.contains(line, needle)) {
          return;
        }
      }
      AuditEvent.parse(line)
          .filter(query::matches)
          .ifPresent(
              event -> {
                found.add(new AuditStep.Found(event, before.text()));
                answerBytes += line.length;
              });
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
