package coffer.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import coffer.durable.ProcessUser;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ReasonTest {
  static Stream<Arguments> failures() {
    var full = new IOException("No space left on device");
    return Stream.of(
        arguments(full, "No space left on device"),
        arguments(
            new CompletionException(new ExecutionException(new UncheckedIOException(full))),
            "No space left on device"),
        arguments(
            new UncheckedIOException("cannot flush", new IOException(full)),
            "cannot flush: No space left on device"),
        arguments(
            new UncheckedIOException("cannot flush: No space left on device", full),
            "cannot flush: No space left on device"),
        arguments(new IOException("cannot flush", full), "cannot flush"),
        arguments(
            new IOException("flush failed: " + full), "flush failed: No space left on device"),
        arguments(new IOException("call: " + new TimeoutException()), "call: timeout"),
        arguments(new IOException("KMS: NotFoundException"), "KMS: NotFoundException"),
        arguments(
            new IOException("call: Unrecognized SSL message, plaintext connection?"),
            "call: the other side does not use TLS (a URL for it must begin with http://)"),
        arguments(new IOException(), "I/O error"),
        arguments(new EOFException(), "unexpected end of data"),
        arguments(new ClosedChannelException(), "closed channel"),
        arguments(new MalformedInputException(1), "invalid character encoding"),
        arguments(new FileSystemLoopException("/a"), "/a: file system loop"),
        arguments(
            new AccessDeniedException("/a"), "the user " + ProcessUser.name() + " may not use /a"),
        arguments(new UnknownHostException("a.invalid"), "unknown host a.invalid"),
        arguments(
            new ConnectException().initCause(new UnresolvedAddressException()), "unknown host"),
        arguments(
            new ConnectException().initCause(new ClosedChannelException()), "connection refused"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void saysTheCauseInWords(Throwable failure, String expected) {
    assertEquals(expected, Reason.of(failure));
  }

  @Test
  void saysWhatIsWrongWithAPath(@TempDir Path folder) throws IOException {
    var file = Files.createFile(folder.resolve("file"));
    var missing = folder.resolve("missing");

    assertEquals(missing + " does not exist", reasonOf(() -> Files.size(missing)));
    assertEquals(file + " already exists", reasonOf(() -> Files.createDirectory(file)));
    assertEquals(file + " is not a folder", reasonOf(() -> list(file)));
    assertEquals(folder + " is not empty", reasonOf(() -> Files.delete(folder)));
  }

  @Test
  void namesTheLineOfADefect() {
    var reason = Reason.of(new NullPointerException("Cannot invoke \"String.length()\""));

    assertTrue(reason.matches("internal error \\(null pointer at ReasonTest.java:\\d+\\)"), reason);
  }

  private static List<Path> list(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.toList();
    }
  }

  private static String reasonOf(Executable action) {
    return Reason.of(assertThrows(IOException.class, action));
  }
}
