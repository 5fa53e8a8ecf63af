package coffer.node.cluster.check;

import coffer.node.cluster.check.CheckEvent.Unreadable;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.Count;
import coffer.node.runtime.TerminalText;
import coffer.node.runtime.pace.Heartbeat;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code coffer check}, written as the events arrive: a line of text for each object,
 * or one JSON document. Progress and the verdict are for people, and go elsewhere.
 */
public final class CheckReport implements CheckEvent.Sink {
  private static final int GAPS_MAX = 100;
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final Question.Check question;
  private final boolean json;
  private final PrintStream out;
  private final PrintStream notes;
  private final Heartbeat heartbeat;
  private final List<String> gaps = new ArrayList<>();
  private final List<String> mirrors = new ArrayList<>();
  private long buckets;
  private long objects;
  private long bytes;
  private long badPieces;
  private long unreadable;
  private long keyDeleted;

  /**
   * @param notes for progress and the verdict
   * @param nanoTime a monotonic clock
   */
  public CheckReport(
      Question.Check question,
      boolean json,
      PrintStream out,
      PrintStream notes,
      LongSupplier nanoTime) {
    this.question = question;
    this.json = json;
    this.out = out;
    this.notes = notes;
    heartbeat = new Heartbeat(notes::println, PROGRESS_INTERVAL, nanoTime);
  }

  @Override
  public void accept(CheckEvent event) {
    switch (event) {
      case Unreadable object -> {
        out.print(
            json
                ? (unreadable + keyDeleted == 0 ? "{\"unreadable\":[\n" : ",\n") + json(object)
                : text(object));
        if (object.cause() == CheckEvent.Cause.KEY_DELETED) {
          keyDeleted++;
        } else {
          unreadable++;
        }
      }
      case CheckEvent.Gap(var reason) -> {
        if (gaps.size() < GAPS_MAX) {
          gaps.add(TerminalText.escaped(reason));
        }
      }
      case CheckEvent.DamagedMirror(var folder, var reason) -> {
        mirrors.add(folder);
        notes.println(
            TerminalText.escaped("coffer: the mirror " + folder + " is being rebuilt: " + reason));
      }
      case CheckEvent.Progress more -> {
        buckets += more.buckets();
        objects += more.objects();
        bytes += more.bytes();
        badPieces += more.badPieces();
        heartbeat.offer(() -> "coffer: " + checked() + " so far, " + unreadable + " unreadable");
      }
      case CheckEvent.End end -> {}
    }
  }

  /**
   * Ends the output.
   *
   * @return why the command fails; empty if everything was looked at, and can be read
   */
  public Optional<String> finish() {
    if (question.bucket() != null && buckets == 0 && gaps.isEmpty()) {
      gaps.add("there is no bucket " + TerminalText.escaped(question.bucket()));
    }
    if (json) {
      out.print(unreadable + keyDeleted == 0 ? "{\"unreadable\":[" : "\n");
      out.print("],\"objects\":" + objects + ",\"bytesRead\":" + bytes);
      if (keyDeleted > 0) {
        out.print(",\"keyDeleted\":" + keyDeleted);
      }
      if (badPieces > 0) {
        out.print(",\"badPieces\":" + badPieces);
      }
      if (!mirrors.isEmpty()) {
        out.print(",\"damagedMirrors\":" + WireJson.text(mirrors));
      }
      out.println(",\"complete\":" + gaps.isEmpty() + ",\"gaps\":" + WireJson.text(gaps) + "}");
    }
    if (out.checkError()) {
      gaps.add("cannot write the list");
    }
    if (badPieces > 0) {
      notes.println(
          "coffer: readable objects have %s; coffer status shows the repair"
              .formatted(Count.of(badPieces, "missing or damaged piece")));
    }
    var found =
        checked()
            + ", "
            + unreadable
            + " unreadable"
            + (keyDeleted == 0 ? "" : " from damage, " + keyDeleted + " whose KMS key is deleted")
            + (mirrors.isEmpty() ? "" : ", " + Count.of(mirrors.size(), "damaged mirror"));
    if (!gaps.isEmpty()) {
      return Optional.of("the check is incomplete (" + found + "): " + String.join("; ", gaps));
    }
    if (unreadable + keyDeleted > 0 || !mirrors.isEmpty()) {
      return Optional.of(found);
    }
    notes.println(
        "coffer: "
            + found
            + (question.deep() ? "" : " according to the nodes; --deep reads all data"));
    return Optional.empty();
  }

  private String checked() {
    return objects
        + (objects == 1 ? " object checked" : " objects checked")
        + (question.deep() ? ", " + (bytes >> 20) + " MiB read" : "");
  }

  private static String json(Unreadable object) {
    var fields = new LinkedHashMap<String, @Nullable String>();
    fields.put("bucket", object.bucket());
    fields.put("key", object.key());
    fields.put("versionId", object.versionId());
    fields.put("uploadId", object.uploadId());
    fields.put("state", state(object));
    return WireJson.text(fields);
  }

  private static String text(Unreadable object) {
    var version =
        object.uploadId() != null
            ? "upload " + TerminalText.escaped(object.uploadId())
            : Objects.requireNonNullElse(object.versionId(), "unknown");
    return String.join(
            "\t", object.bucket(), TerminalText.escaped(object.key()), version, state(object))
        + "\n";
  }

  private static String state(Unreadable object) {
    return object.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
