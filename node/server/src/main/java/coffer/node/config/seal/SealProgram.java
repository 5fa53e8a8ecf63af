package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * One of the two command lines of a {@link CommandKey}, run without a shell.
 *
 * @param purpose {@code seal} or {@code unseal}
 * @param words the program and its arguments
 * @param environment that of the node
 */
@NullMarked
record SealProgram(
    String purpose, List<String> words, Duration timeout, Map<String, String> environment) {
  static final int OUTPUT_BYTES_MAX = 8 << 10;

  private static final int ERROR_BYTES_MAX = 64 << 10;
  private static final int QUOTED_CHARS_MAX = 300;
  private static final String HIDDEN = "[hidden]";

  /**
   * A key as hex or base64, also in groups, and a line with escapes as a shell's trace has them.
   */
  private static final Pattern LIKE_A_KEY =
      Pattern.compile(
          "(?m)^.*\\\\(?:[0-7]{3}|x\\p{XDigit}{2}).*$|[A-Za-z0-9+/_=-]{43,}+|(?:\\p{XDigit}{2}["
              + " :]?){16,}+");

  /**
   * The end of a run.
   *
   * @param complaint its standard error after a colon, fit for one line of a log; or nothing
   */
  record Result(int status, byte[] output, String complaint) {}

  /** Arguments are left out, since they may be long or private. */
  String name() {
    return "the " + purpose + " command " + words.getFirst();
  }

  /**
   * Runs the program with bytes on its standard input. Blocks, at most for the timeout.
   *
   * @throws UnreachableKeyException if it does not end in time
   * @throws RootKeyException if it cannot be started, or writes too much
   */
  Result run(byte[] input) {
    long deadline = System.nanoTime() + timeout.toNanos();
    var process = start();
    try {
      var _ = aside(() -> feed(process, input));
      var errors = aside(() -> beginning(process.getErrorStream()));
      var output =
          await(aside(() -> process.getInputStream().readNBytes(OUTPUT_BYTES_MAX + 1)), deadline);
      if (output.length > OUTPUT_BYTES_MAX) {
        throw new RootKeyException(name() + " writes more than " + OUTPUT_BYTES_MAX + " bytes");
      }
      int status = await(process.onExit(), deadline).exitValue();
      return new Result(status, output, status == 0 ? "" : quoted(await(errors, deadline)));
    } catch (TimeoutException late) {
      throw new UnreachableKeyException(
          name() + " does not end within " + timeout.toMillis() / 1000.0 + " s", late);
    } catch (ExecutionException failed) {
      throw new UnreachableKeyException(name() + " fails: " + Reason.of(failed), failed);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new RootKeyException("interrupted while waiting for " + name(), stopping);
    } finally {
      // Its children are found only while it lives.
      var children = process.descendants().toList();
      process.toHandle().destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private Process start() {
    var builder = new ProcessBuilder(words);
    var variables = builder.environment();
    variables.putAll(environment);
    // Coffer's own secrets are not the program's business, and neither is its line to systemd.
    variables.keySet().removeIf(name -> name.startsWith("COFFER_") || name.equals("NOTIFY_SOCKET"));
    try {
      return builder.start();
    } catch (IOException failed) {
      throw new RootKeyException(name() + " cannot be started: " + Reason.of(failed), failed);
    }
  }

  /** Pipes would block the carrier of a virtual thread. */
  private static <T> Future<T> aside(Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("coffer-seal-pipe").start(task);
    return task;
  }

  private static <T> T await(Future<T> result, long deadline)
      throws InterruptedException, ExecutionException, TimeoutException {
    return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /** Nobody waits for this: a program that does not read its input shows that by its result. */
  private static int feed(Process process, byte[] input) throws IOException {
    try (var pipe = process.getOutputStream()) {
      pipe.write(input);
    }
    return input.length;
  }

  /** Reads on to the end, so that the program is not held up. */
  private static byte[] beginning(InputStream errors) throws IOException {
    var kept = errors.readNBytes(ERROR_BYTES_MAX);
    errors.transferTo(OutputStream.nullOutputStream());
    return kept;
  }

  /** The end of what a program has complained of, without anything that may be the key. */
  static String quoted(byte[] errors) {
    String text;
    try {
      text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(errors)).toString();
    } catch (CharacterCodingException binary) {
      return ": its standard error is no text, and is not shown";
    }
    var line =
        LIKE_A_KEY.matcher(text).replaceAll(HIDDEN).replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
    if (line.length() > QUOTED_CHARS_MAX) {
      line = "..." + line.substring(line.length() - QUOTED_CHARS_MAX);
    }
    return line.isEmpty() ? "" : ": " + line;
  }

  @Override
  public String toString() {
    return name();
  }
}
