package coffer.node.backup.place;

import java.io.IOException;

/** A place that refuses a request or does not answer, which says nothing about its files. */
public final class UnreachablePlaceException extends IOException {
  UnreachablePlaceException(String message, Throwable cause) {
    super(message, cause);
  }
}
