package coffer.logfile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bounded queue of a log, whose records a thread writes every {@value #GATHERING_MS} ms.
 * Records that cannot be written are counted, and reported in the server's log once for each
 * series.
 */
public final class LogQueue<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogQueue.class);

  /** Waking the writer for each record would take longer than writing it. */
  private static final int GATHERING_MS = 10;

  private final String name;
  private final BatchWriter<T> writer;
  private final BlockingQueue<Entry<T>> queue;
  private final AtomicLong lost = new AtomicLong();
  private final Thread thread;
  private volatile boolean closed;

  /** Only the thread of the queue changes it. */
  private boolean failing;

  /** The writer of a log's file, called by one thread. */
  public interface BatchWriter<T> {
    /**
     * @throws IOException when none of the records could be written
     */
    void write(List<T> records) throws IOException;
  }

  /** A record, or the end of the log. */
  private record Entry<T>(@Nullable T record) {}

  /**
   * @param name for example {@code audit log}
   */
  public LogQueue(String name, int recordsMax, BatchWriter<T> writer) {
    this.name = name;
    this.writer = writer;
    this.queue = new ArrayBlockingQueue<>(recordsMax);
    this.thread =
        Thread.ofPlatform().daemon().name(name.replace(' ', '-')).start(this::writeUntilEnd);
  }

  /** Adds a record. Waits while the queue is full. */
  public void put(T record) {
    if (closed) {
      throw new IllegalStateException("the " + name + " is closed");
    }
    try {
      queue.put(new Entry<>(record));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted before a record was kept", interrupted);
    }
  }

  /** Adds a record, or counts it as lost if the queue is full. Never waits. */
  public void offer(T record) {
    if (closed || !queue.offer(new Entry<>(record))) {
      lost.incrementAndGet();
    }
  }

  /** Number of records that were not written. */
  public long lost() {
    return lost.get();
  }

  private void writeUntilEnd() {
    var batch = new ArrayList<Entry<T>>();
    boolean more = true;
    while (more) {
      try {
        batch.add(queue.take());
        Thread.sleep(GATHERING_MS);
        queue.drainTo(batch);
      } catch (InterruptedException interrupted) {
        return;
      }
      var records = new ArrayList<T>(batch.size());
      for (var entry : batch) {
        if (entry.record() == null) {
          more = false;
        } else {
          records.add(entry.record());
        }
      }
      batch.clear();
      write(records);
    }
  }

  private void write(List<T> records) {
    if (records.isEmpty()) {
      return;
    }
    try {
      writer.write(records);
      if (failing) {
        failing = false;
        LOG.warn("the {} is being written again; records lost since the start: {}", name, lost);
      }
    } catch (IOException | RuntimeException failed) {
      lost.addAndGet(records.size());
      if (!failing) {
        failing = true;
        LOG.error("the {} cannot be written; its records are lost until it can", name, failed);
      }
    }
  }

  /** Writes the records that are in the queue. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      queue.put(new Entry<>(null));
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
