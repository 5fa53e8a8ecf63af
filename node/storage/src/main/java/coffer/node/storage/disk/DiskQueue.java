package coffer.node.storage.disk;

import coffer.node.storage.disk.DiskTask.Kind;
import coffer.node.storage.disk.DiskTask.OfStream;
import coffer.node.storage.disk.DiskTask.Priority;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The order of one drive's jobs. Clients go first, but background work gets every fourth turn, and
 * so is never starved. It leaves a quarter of the threads to clients that have yet to come. Pure,
 * and not thread-safe.
 */
final class DiskQueue {
  /** For each kind and priority, so that repair takes no place from a client. */
  static final int WAITING_MAX = 1024;

  private static final int CLIENTS_IN_ROW_MAX = 3;
  private static final int WRITERS = 16;
  private static final int READERS = 8;
  private static final int FEWEST = 4;

  private final Map<Kind, Lane> lanes = new EnumMap<>(Kind.class);

  /** The streams with a job in a lane, each with its later jobs. */
  private final Map<WriteStream, Queue<DiskJob<?>>> streams = new HashMap<>();

  /**
   * @param drives of the node, which share its threads
   */
  DiskQueue(int drives) {
    for (var kind : Kind.values()) {
      lanes.put(kind, new Lane(depth(kind, drives)));
    }
  }

  /** Number of jobs that run at a time. */
  static int depth(Kind kind, int drives) {
    return switch (kind) {
      case READ -> Math.clamp(6 * READERS / drives, FEWEST, READERS);
      case WRITE -> Math.clamp(4 * WRITERS / drives, FEWEST, WRITERS);
      case LOOKUP -> FEWEST;
      case FLUSH, MAINTENANCE -> 1;
    };
  }

  /** Adds a job; false if it is refused. */
  boolean offer(DiskJob<?> job) {
    var waiting = laneOf(job).waitingLike(job);
    if (waiting.size() >= WAITING_MAX && job.task.isRefusable()) {
      return false;
    }
    if (job.task instanceof OfStream<?> step) {
      step.stream().admit();
      var later = streams.putIfAbsent(step.stream(), new ArrayDeque<>());
      if (later != null) {
        return later.add(job);
      }
    }
    return waiting.add(job);
  }

  /** Takes a job that may start now; null if there is none. */
  @Nullable DiskJob<?> poll() {
    for (var lane : lanes.values()) {
      var job = lane.poll();
      if (job != null) {
        return job;
      }
    }
    return null;
  }

  /** Frees the thread and the stream of a job that was taken. */
  void completed(DiskJob<?> job) {
    laneOf(job).count(job, -1);
    if (job.task instanceof OfStream<?> step) {
      var next = Objects.requireNonNull(streams.get(step.stream())).poll();
      if (next == null) {
        streams.remove(step.stream());
      } else {
        laneOf(next).waitingLike(next).add(next);
      }
    }
  }

  private Lane laneOf(DiskJob<?> job) {
    return Objects.requireNonNull(lanes.get(job.task.kind()));
  }

  /** The jobs of one kind. */
  private static final class Lane {
    private final int depth;
    private final Queue<DiskJob<?>> clients = new ArrayDeque<>();
    private final Queue<DiskJob<?>> background = new ArrayDeque<>();
    private int running;
    private int inBackground;
    private int clientsInRow;

    Lane(int depth) {
      this.depth = depth;
    }

    Queue<DiskJob<?>> waitingLike(DiskJob<?> job) {
      return job.task.priority() == Priority.CLIENT ? clients : background;
    }

    @Nullable DiskJob<?> poll() {
      boolean contested = !background.isEmpty() && inBackground < depth - depth / 4;
      if (running == depth || (clients.isEmpty() && !contested)) {
        return null;
      }
      boolean yields = contested && (clients.isEmpty() || clientsInRow >= CLIENTS_IN_ROW_MAX);
      clientsInRow = contested && !yields ? clientsInRow + 1 : 0;
      var job = (yields ? background : clients).remove();
      count(job, 1);
      return job;
    }

    void count(DiskJob<?> job, int more) {
      running += more;
      inBackground += job.task.priority() == Priority.BACKGROUND ? more : 0;
    }
  }
}
