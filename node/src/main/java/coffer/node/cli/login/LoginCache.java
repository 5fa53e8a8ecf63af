package coffer.node.cli.login;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import coffer.node.config.StartException;
import coffer.store.text.PercentCoding;
import coffer.vital.PrivateFile;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The file with the sign-in to one server, which only its owner can read. */
record LoginCache(Path file) {
  private static final int BYTES_MAX = 1 << 20;
  private static final Duration WAIT_MAX = Duration.ofSeconds(45);
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  static LoginCache of(Path home, URI endpoint) {
    var name = PercentCoding.encode(endpoint.toString(), false) + ".json";
    return new LoginCache(home.resolve(".coffer").resolve("login").resolve(name));
  }

  /** Empty also if the file is damaged: the next sign-in replaces it. */
  Optional<SavedLogin> read() {
    try {
      return Optional.ofNullable(
          JSON.readValue(PrivateFile.read(file, BYTES_MAX), SavedLogin.class));
    } catch (NoSuchFileException | JacksonException unusable) {
      return Optional.empty();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  void write(SavedLogin login) {
    try {
      PrivateFile.write(file, JSON.writeValueAsBytes(login));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Makes a change while no other process does: a provider may accept a refresh token once. */
  <T> T locked(Supplier<T> change) {
    var lock = file.resolveSibling(file.getFileName() + ".lock");
    try {
      Files.createDirectories(
          lock.getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try (var channel = FileChannel.open(lock, CREATE, WRITE)) {
        long began = System.nanoTime();
        while (channel.tryLock() == null) {
          if (System.nanoTime() - began > WAIT_MAX.toNanos()) {
            throw new StartException("another coffer login does not release " + lock);
          }
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        return change.get();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
