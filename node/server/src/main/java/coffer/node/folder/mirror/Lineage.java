package coffer.node.folder.mirror;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The starts that have led to a roster. Two drives compare theirs to learn whether one is only
 * behind the other, or has writes of its own. Positions are sums of the indexes of both logs.
 *
 * @param starts the oldest first; none in a roster of an earlier release
 * @param reached a position up to which all entries were acknowledged
 * @param givenUp the ids of starts whose further writes an operator has given up
 * @param rival a drive on which the running node has found another history
 */
record Lineage(List<Start> starts, long reached, List<Long> givenUp, Optional<Path> rival) {
  static final Lineage NONE = new Lineage(List.of(), 0, List.of(), Optional.empty());
  static final int STARTS_MAX = 256;

  /** A start of the node or a command, with a random id, and the position that it went on from. */
  record Start(long id, long position) {}

  Lineage {
    starts = List.copyOf(starts);
    givenUp = List.copyOf(givenUp);
  }

  Lineage startedAt(long position) {
    var next = new ArrayList<>(starts);
    next.add(new Start(new SecureRandom().nextLong(), position));
    if (next.size() > STARTS_MAX) {
      // Starts that wrote nothing go first, so that a loop of crashes displaces no others.
      next.remove(
          IntStream.range(1, STARTS_MAX)
              .filter(at -> next.get(at).position == next.get(at + 1).position)
              .findFirst()
              .orElse(0));
    }
    return new Lineage(next, Math.min(reached, position), givenUp, Optional.empty());
  }

  Lineage reaching(long position) {
    return new Lineage(starts, Math.max(reached, position), givenUp, rival);
  }

  Lineage disputedBy(Path drive) {
    return new Lineage(starts, reached, givenUp, Optional.of(drive));
  }

  /** Gives up what the other has written since the two parted. */
  Lineage givingUp(Lineage other) {
    var lost = other.starts.stream().skip(Math.max(0, other.lastSharedWith(this))).map(Start::id);
    var all = Stream.concat(lost.toList().reversed().stream(), givenUp.stream());
    return new Lineage(starts, reached, all.distinct().limit(STARTS_MAX).toList(), rival);
  }

  boolean hasGivenUp(Lineage other) {
    return !other.starts.isEmpty() && givenUp.contains(other.starts.getLast().id);
  }

  boolean descendsFrom(Lineage other) {
    return !other.starts.isEmpty() && starts.contains(other.starts.getLast());
  }

  /** The position up to which both have the same entries; empty if they share no start. */
  OptionalLong sharedWith(Lineage other) {
    int shared = lastSharedWith(other);
    if (shared < 0) {
      return OptionalLong.empty();
    }
    var later =
        Stream.concat(
            starts.stream().skip(shared + 1L),
            other.starts.stream().skip(other.lastSharedWith(this) + 1L));
    return OptionalLong.of(later.mapToLong(Start::position).min().orElse(Long.MAX_VALUE));
  }

  private int lastSharedWith(Lineage other) {
    int at = starts.size() - 1;
    while (at >= 0 && !other.starts.contains(starts.get(at))) {
      at--;
    }
    return at;
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeShort(starts.size());
    for (var start : starts) {
      out.writeLong(start.id);
      out.writeLong(start.position);
    }
    out.writeShort(givenUp.size());
    for (long id : givenUp) {
      out.writeLong(id);
    }
    out.writeLong(reached);
    out.writeUTF(rival.map(Path::toString).orElse(""));
  }

  static Lineage read(DataInput in) throws IOException {
    var starts = new ArrayList<Start>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      starts.add(new Start(in.readLong(), in.readLong()));
    }
    var givenUp = new ArrayList<Long>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      givenUp.add(in.readLong());
    }
    long reached = in.readLong();
    var rival = Optional.of(in.readUTF()).filter(path -> !path.isEmpty()).map(Path::of);
    return new Lineage(starts, reached, givenUp, rival);
  }
}
