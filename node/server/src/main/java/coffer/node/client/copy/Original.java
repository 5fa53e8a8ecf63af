package coffer.node.client.copy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The bytes of a version that is copied. All calls block, and may come from several threads. */
public interface Original {
  /** A range that can be written once. */
  interface Body extends AutoCloseable {
    void writeTo(OutputStream to) throws IOException;

    @Override
    default void close() {}
  }

  /** Called before the request begins, so a range that cannot be read starts no write. */
  Body open(long from, long length);

  /** The MD5 of a range in base64, if the destination is to check it. */
  default Optional<String> md5(long from, long length) {
    return Optional.empty();
  }
}
