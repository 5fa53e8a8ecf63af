package coffer.http.logfile;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@link coffer.logfile.Rotation} under its name in release 0.2.0. It is a class and no record, so
 * that one value can have both types.
 */
public class Rotation {
  private final long size;
  private final Duration age;
  private final int keptFiles;

  public Rotation(long size, Duration age, int keptFiles) {
    this.size = size;
    this.age = age;
    this.keptFiles = keptFiles;
  }

  public long size() {
    return size;
  }

  public Duration age() {
    return age;
  }

  public int keptFiles() {
    return keptFiles;
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof Rotation that
        && size == that.size
        && Objects.equals(age, that.age)
        && keptFiles == that.keptFiles;
  }

  @Override
  public final int hashCode() {
    return Objects.hash(size, age, keptFiles);
  }

  @Override
  public final String toString() {
    return "Rotation[size=" + size + ", age=" + age + ", keptFiles=" + keptFiles + "]";
  }
}
