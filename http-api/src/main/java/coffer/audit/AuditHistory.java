package coffer.audit;

import coffer.audit.AuditFiles.Numbered;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The search in one audit log, from the newest record backwards. Each call reads a limited part.
 * Blocks.
 */
final class AuditHistory {
  private static final long STEP_BYTES_MAX = 32L << 20;
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  /** Records are written in the order of their times but for so many seconds. */
  private static final int DISORDER_SECONDS = 60;

  private final String id;
  private final Path log;
  private final long stepBytes;

  /**
   * @param log the current file
   */
  AuditHistory(String id, Path log) {
    this(id, log, STEP_BYTES_MAX);
  }

  AuditHistory(String id, Path log, long stepBytes) {
    this.id = id;
    this.log = log;
    this.stepBytes = stepBytes;
  }

  /** See {@link AuditHolder#search}. */
  AuditStep search(AuditQuery query, String from) throws IOException {
    return new Step(query).read(from.isEmpty() ? AuditPosition.END : AuditPosition.parse(from));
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
      var files = AuditFiles.all(log);
      for (int at = files.size() - 1; at >= 0; at--) {
        var file = files.get(at);
        if (file.number() > from.file()) {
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
        var gap = gapBefore(file, files.subList(0, at)).flatMap(one -> one.foundBy(query));
        if (gap.isPresent()) {
          var older = new AuditPosition(file.number() - 1, Long.MAX_VALUE).text();
          found.add(new AuditStep.Found(gap.get(), older));
          reached = Math.min(reached, gap.get().second());
          return answer(at == 0 ? "" : older);
        }
      }
      return answer("");
    }

    /** The numbers of the records show that a file was deleted or cut short. */
    private Optional<AuditGap> gapBefore(Numbered file, List<Numbered> older) throws IOException {
      if (file.number() <= 1 || AuditCopies.isCut(id)) {
        return Optional.empty();
      }
      var last = older.isEmpty() ? new byte[0] : AuditFiles.lastLine(older.getLast().path());
      if (AuditChain.link(last).filter(link -> link.sequence() + 1 == file.number()).isPresent()) {
        return Optional.empty();
      }
      try (var lines = new AuditLines(file.path())) {
        long next = BackwardLines.second(lines.next().orElse(last), 0);
        long before = Math.max(0, BackwardLines.second(last, 0));
        return Optional.of(new AuditGap(id, before, Math.max(before, next)));
      }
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
}
