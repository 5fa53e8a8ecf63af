package coffer.bench.overload;

import coffer.bench.wire.ErrorResponseException;
import coffer.bench.wire.SdkClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The outcomes of the requests of a load. Thread-safe. */
final class Tally {
  private static final int EXAMPLE_CHARACTERS_MAX = 300;

  private final Map<String, Long> errors = new TreeMap<>();
  private long began;
  private long lastOutcome;
  private long bytes;
  private long slowDowns;
  private long failedTransfers;
  private String example = "";

  synchronized void begin() {
    began = System.nanoTime();
    lastOutcome = began;
  }

  synchronized void succeeded(long transferred) {
    bytes += transferred;
    lastOutcome = System.nanoTime();
  }

  /** Counts a failed request of the benchmark's own client. */
  synchronized void failed(IOException failure) {
    lastOutcome = System.nanoTime();
    if (!(failure instanceof ErrorResponseException response)) {
      error(failure.getClass().getSimpleName());
      remember(failure);
    } else if (response.isSlowDown()) {
      slowDowns++;
    } else {
      error(response.code());
      remember(failure);
    }
  }

  /** Counts an attempt of the SDK, by its type of error. */
  synchronized void attemptFailed(String type) {
    if (type.equals(SdkClient.THROTTLING)) {
      slowDowns++;
    } else {
      error(type);
    }
  }

  /** Counts a transfer that the SDK has given up. */
  synchronized void gaveUp(IOException failure) {
    lastOutcome = System.nanoTime();
    failedTransfers++;
    remember(failure);
  }

  synchronized void error(String name) {
    errors.merge(name, 1L, Long::sum);
  }

  private void remember(IOException failure) {
    if (example.isEmpty()) {
      var text = String.valueOf(failure.getMessage()).replaceAll("<\\?.*?>|\\s+", " ");
      example = text.substring(0, Math.min(text.length(), EXAMPLE_CHARACTERS_MAX));
    }
  }

  synchronized long bytes() {
    return bytes;
  }

  /** Returns the successful bytes per second, from the first request to the last answer. */
  synchronized double rate() {
    return (double) bytes * 1e9 / (double) Math.max(1, lastOutcome - began);
  }

  synchronized long slowDowns() {
    return slowDowns;
  }

  synchronized long otherErrors() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  synchronized long failedTransfers() {
    return failedTransfers;
  }

  synchronized List<String> notes() {
    var notes = new ArrayList<String>();
    if (!errors.isEmpty()) {
      notes.add("errors " + errors);
    }
    if (!example.isEmpty()) {
      notes.add("first failure: " + example);
    }
    return notes;
  }
}
