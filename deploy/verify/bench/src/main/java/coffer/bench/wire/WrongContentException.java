package coffer.bench.wire;

import java.io.IOException;

/** A read has returned other bytes than were written. */
public final class WrongContentException extends IOException {
  private static final long serialVersionUID = 1;

  WrongContentException(long length) {
    super("a read returned " + length + " bytes that differ from the written data");
  }
}
