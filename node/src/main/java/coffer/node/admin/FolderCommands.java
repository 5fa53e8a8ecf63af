package coffer.node.admin;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The connections to a data folder's socket that are not a backup's. They begin with {@link #MARK}
 * where a backup has the length of its call, so that earlier releases close them.
 */
public final class FolderCommands {
  /** The first four bytes of a connection, as a big-endian number. */
  public static final int MARK = -1;

  private volatile Handler handler = (in, out) -> {};

  /** The node's side of a connection. */
  @FunctionalInterface
  public interface Handler {
    /** Reads the question and writes the answer. Blocks. */
    void serve(InputStream in, OutputStream out) throws IOException;
  }

  /** Sets the handler; connections before that are closed without an answer. */
  public void answerWith(Handler handler) {
    this.handler = handler;
  }

  /** Serves a connection whose mark has been read. Blocks; the caller closes it. */
  public void serve(InputStream in, OutputStream out) throws IOException {
    handler.serve(in, out);
  }
}
