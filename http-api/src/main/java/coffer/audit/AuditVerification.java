package coffer.audit;

import coffer.audit.AuditChain.Link;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The check of an audit log for changed, deleted, added and reordered records. The node may write
 * to the log meanwhile.
 */
public final class AuditVerification {
  private static final int FINDINGS_MAX = 100;
  private static final int ATTEMPTS = 5;

  /** That of the present key, then those of earlier ones. */
  private final List<AuditChain> chains;

  private final Optional<AuditHead> head;
  private final List<String> findings = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Link previous;
  private long records;
  private long unchained;

  /**
   * The result.
   *
   * @param records number of chained records
   * @param unchained number of records by releases that did not chain them
   * @param findings what is wrong, each with its place; the first {@value #FINDINGS_MAX}
   * @param notes what is not, but worth knowing
   */
  public record Report(long records, long unchained, List<String> findings, List<String> notes) {
    public Report {
      findings = List.copyOf(findings);
      notes = List.copyOf(notes);
    }
  }

  private AuditVerification(List<AuditChain> chains, Optional<AuditHead> head) {
    this.chains = chains;
    this.head = head;
    previous = head.map(AuditHead::before).orElse(Link.NONE);
  }

  /**
   * Checks a log, whose key may have been {@linkplain AuditRekey changed}.
   *
   * @param log the current file
   * @param keys the present one first
   */
  public static Report verify(Path log, List<byte[]> keys) throws IOException {
    var chains = keys.stream().map(AuditChain::new).toList();
    for (int attempt = 1; true; attempt++) {
      // The head first: all that it knows is in the files by then.
      var head = AuditHead.read(log.resolveSibling(AuditHead.FILE), chains.getFirst());
      var full = AuditFiles.full(log);
      var found = new AuditVerification(chains, head);
      try {
        for (var file : full) {
          found.check(file);
        }
        if (Files.exists(log)) {
          found.check(log);
        }
      } catch (NoSuchFileException deletedMeanwhile) {
        found.find("the files changed during the check");
      }
      if (full.equals(AuditFiles.full(log)) || attempt == ATTEMPTS) {
        return found.report();
      }
    }
  }

  private Report report() {
    if (head.isEmpty()) {
      if (records > 0) {
        find(AuditHead.FILE + " is missing or was changed: the newest records may be missing, too");
      }
    } else if (previous.sequence() < head.get().last().sequence()) {
      find(
          missing(previous.sequence() + 1, head.get().last().sequence())
              + " missing at the end: deleted, or lost when the power failed");
    }
    return new Report(records, unchained, findings, notes);
  }

  private void find(String finding) {
    if (findings.size() < FINDINGS_MAX) {
      findings.add(finding);
    }
  }

  private static String missing(long first, long last) {
    return first == last ? "record " + first + " is" : "records " + first + " to " + last + " are";
  }

  private void check(Path file) throws IOException {
    try (var lines = new AuditLines(file)) {
      var line = lines.next();
      for (long number = 1; line.isPresent(); number++) {
        check(file.getFileName() + ", line " + number + ": ", line.get());
        line = lines.next();
      }
    }
  }

  private void check(String place, byte[] line) {
    var link = AuditChain.link(line);
    if (link.isPresent()) {
      check(place, link.get(), line);
      previous = link.get();
      records++;
    } else if (records == 0 && previous.equals(Link.NONE)) {
      unchained++;
    } else {
      find(
          place
              + "not a valid record of this log: added, changed, or truncated by a power failure");
    }
  }

  private void check(String place, Link link, byte[] line) {
    long expected = previous.sequence() + 1;
    if (follows(previous, link, line)) {
      if (link.sequence() > expected) {
        notes.add(
            place
                + missing(expected, link.sequence() - 1)
                + " missing, because writing to the disk failed");
      }
    } else if (follows(Link.NONE, link, line)) {
      find(place + "the chain starts over: " + AuditHead.FILE + " was missing at a start");
    } else if (link.sequence() > expected) {
      find(place + missing(expected, link.sequence() - 1) + " missing before this one");
    } else if (link.sequence() < expected) {
      find(place + "record " + link.sequence() + " is out of order");
    } else {
      find(place + "record " + link.sequence() + " was changed");
    }
  }

  private boolean follows(Link before, Link link, byte[] line) {
    return chains.getFirst().follows(before, link, line)
        || (mayBeOlder(link)
            && chains.stream().skip(1).anyMatch(chain -> chain.follows(before, link, line)));
  }

  /**
   * Who has an earlier key can make its codes. So a record with one counts only if something under
   * the present key builds on it: a later record, or the head.
   */
  private boolean mayBeOlder(Link link) {
    return head.map(AuditHead::last)
        .map(last -> link.sequence() < last.sequence() || link.equals(last))
        .orElse(true);
  }
}
