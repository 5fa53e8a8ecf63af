package coffer.logfile;

import java.time.Duration;

/** When a new log file begins, and how many are kept. */
public final class Rotation extends coffer.http.logfile.Rotation {
  /**
   * @param size in bytes
   * @param age 0 for no limit
   * @param keptFiles number of full files after which the oldest is deleted; 0 keeps all
   */
  public Rotation(long size, Duration age, int keptFiles) {
    super(size, age, keptFiles);
  }

  /** Converts from the type of release 0.2.0. */
  public static Rotation from(coffer.http.logfile.Rotation former) {
    return new Rotation(former.size(), former.age(), former.keptFiles());
  }
}
