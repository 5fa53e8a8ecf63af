package coffer.node.cli.targets;

import coffer.store.replication.Omission;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a replication rule, as {@code coffer replication} prints it.
 *
 * @param dropped changes that exceeded the site's limit, and that a scan has yet to find
 * @param searching whether a scan has yet to find what an earlier rule left pending
 * @param restored whether the store is from a backup, and no resync has begun since
 */
record ShownRule(
    String id,
    boolean enabled,
    String destination,
    long waiting,
    long lagBytes,
    long lagSeconds,
    long dropped,
    boolean searching,
    boolean restored,
    long failed,
    @Nullable String lastRefusal,
    @Nullable String lastOutage,
    @Nullable Resync resync,
    List<LeftOut> leftOut) {
  record LeftOut(String reason, long versions, String description) {
    static LeftOut of(XmlElement some) {
      return new LeftOut(
          some.childText("Reason").orElse(""),
          number(some, "Versions"),
          some.childText("Description").orElse(""));
    }
  }

  record Resync(String started, boolean finished, long compared, long differed) {
    static Resync of(XmlElement resync) {
      return new Resync(
          resync.childText("Started").orElse(""),
          resync.childText("Finished").filter("true"::equals).isPresent(),
          number(resync, "Compared"),
          number(resync, "Differed"));
    }
  }

  static ShownRule of(XmlElement rule) {
    return new ShownRule(
        rule.childText("ID").orElse(""),
        rule.childText("Status").filter("Enabled"::equals).isPresent(),
        rule.childText("Destination").orElse(""),
        number(rule, "Waiting"),
        number(rule, "LagBytes"),
        number(rule, "LagSeconds"),
        number(rule, "Dropped"),
        rule.childText("Searching").filter("true"::equals).isPresent(),
        rule.childText("Restored").filter("true"::equals).isPresent(),
        number(rule, "Failed"),
        rule.childText("LastRefusal").orElse(null),
        rule.childText("LastOutage").orElse(null),
        rule.child("Resync").map(Resync::of).orElse(null),
        rule.children("LeftOut").stream().map(LeftOut::of).toList());
  }

  private static long number(XmlElement parent, String name) {
    return Long.parseLong(parent.childText(name).orElseThrow());
  }

  /** Whether an enabled rule still has something to send or to compare. */
  boolean busy() {
    return enabled
        && (waiting > 0 || dropped > 0 || searching || resync != null && !resync.finished());
  }

  boolean leavesOut(Omission omission) {
    return leftOut.stream().anyMatch(some -> some.reason().equals(omission.reason()));
  }

  String text() {
    var lines = new ArrayList<String>();
    lines.add("rule %s to %s%s".formatted(id, destination, enabled ? "" : " (disabled)"));
    lines.add(
        "  waiting  %d changes, %d bytes, %d s behind".formatted(waiting, lagBytes, lagSeconds));
    if (lastOutage != null) {
      lines.add("  outage   " + lastOutage);
    }
    if (dropped > 0) {
      lines.add("  dropped  %d changes, which a scan will find".formatted(dropped));
    }
    if (searching) {
      lines.add("  scanning for versions that earlier rules left pending");
    }
    if (restored) {
      lines.add("  restored from a backup, without the changes that waited");
    }
    if (failed > 0) {
      lines.add("  failed   %d versions, last %s".formatted(failed, lastRefusal));
    }
    leftOut.forEach(
        some ->
            lines.add("  left out %d versions %s".formatted(some.versions(), some.description())));
    if (resync == null) {
      lines.add(
          "  resync   none since the rule or its URL was set: earlier versions may be missing"
              + " there");
    } else {
      lines.add(
          "  resync   %s: %d versions compared, %d differed (started %s)"
              .formatted(
                  resync.finished() ? "finished" : "running",
                  resync.compared(),
                  resync.differed(),
                  resync.started()));
    }
    return lines.stream()
        .map(line -> line.replaceAll("[\\p{Cc}\\p{Cf}]", "?") + "\n")
        .collect(Collectors.joining());
  }
}
