package coffer.node.index.history;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.HashedSpan;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A replica's answer to an {@link Inquiry}.
 *
 * @param peer its Raft peer id
 * @param leadsIn the term in which it leads; 0 if it does not
 * @param last its last entry
 * @param reach index up to which it has entries, or knows that it once had them
 * @param applied index of its last entry that changed rows
 * @param passed the last entry that it has applied or skipped, at most at the asker's index
 * @param askerHeld index up to which it knows that the asker has stored entries
 * @param spans its latest ones up to the asker's index
 * @param diverged the replicas that have another history
 */
record Testimony(
    String peer,
    State state,
    long leadsIn,
    LogPosition last,
    long reach,
    long applied,
    LogPosition passed,
    long askerHeld,
    List<HashedSpan> spans,
    List<String> diverged) {
  private static final int VERSION = 1;

  /** Whether a replica has all that it has acknowledged. */
  enum State {
    /** It has just started, and has yet to ask the voters. */
    UNCHECKED,
    ROLLED_BACK,
    SOUND
  }

  boolean leads() {
    return leadsIn > 0;
  }

  /**
   * Whether the asker has another history. Pure.
   *
   * @param own its last entry that had changed rows when it asked
   */
  boolean contradicts(LogPosition own, List<HashedSpan> ownSpans) {
    // These two show a history that has a leader, and no writes yet.
    boolean replaced = passed.index() > applied && passed.term() > own.term();
    boolean lacking = leadsIn == own.term() && last.index() < own.index();
    return replaced
        || lacking
        || spans.stream().anyMatch(span -> ownSpans.stream().anyMatch(span::contradicts));
  }

  /** This testimony, corrected by what a replica was known to hold before it was asked. */
  Testimony knowing(String replica, long held) {
    return peer.equals(replica) && reach < held
        ? new Testimony(
            peer,
            State.ROLLED_BACK,
            leadsIn,
            last,
            reach,
            applied,
            passed,
            askerHeld,
            spans,
            diverged)
        : this;
  }

  /** Whether its log is at least as up to date, as Raft defines it. */
  boolean covers(Testimony other) {
    return last.term() == other.last.term()
        ? last.index() >= other.last.index()
        : last.term() > other.last.term();
  }

  byte[] encode() {
    var out = new RowWriter(VERSION, 1024).string(peer).string(state.name()).long64(leadsIn);
    out.long64(last.term()).long64(last.index()).long64(reach).long64(applied);
    out.long64(passed.term()).long64(passed.index()).long64(askerHeld).number(spans.size());
    spans.forEach(span -> out.bytes(span.encode()));
    out.number(diverged.size());
    diverged.forEach(out::string);
    return out.toBytes();
  }

  static Testimony decode(byte[] body) {
    var in = new RowReader(body, VERSION);
    return new Testimony(
        in.string(),
        State.valueOf(in.string()),
        in.long64(),
        new LogPosition(in.long64(), in.long64()),
        in.long64(),
        in.long64(),
        new LogPosition(in.long64(), in.long64()),
        in.long64(),
        list(in, () -> HashedSpan.decode(in.bytes())),
        list(in, in::string));
  }

  private static <T> List<T> list(RowReader in, Supplier<T> element) {
    var list = new ArrayList<T>();
    for (int left = in.count(); left > 0; left--) {
      list.add(element.get());
    }
    return list;
  }
}
