package coffer.node.peer;

import java.io.IOException;
import java.io.InputStream;

/**
 * The head of an HTTP/1.1 response, reduced to what calls between nodes need.
 *
 * @param length of the body; -1 if it is chunked
 * @param refused whether the node did not carry out the call
 * @param lasting whether the connection can be reused
 * @param streams whether calls may follow each other on it without waiting for answers
 * @param timing see {@link TimingHeaders}; empty if there is none
 */
record AnswerHead(
    int status, long length, boolean refused, boolean lasting, boolean streams, String timing) {
  /** Header of responses to calls that were not carried out. */
  static final String REFUSED = "Coffer-Refused";

  private static final String VERSION = "HTTP/1.1 ";

  static AnswerHead read(InputStream in) throws IOException {
    var head = HeadLines.read(in);
    var first = head.first();
    if (!first.startsWith(VERSION) || first.length() < VERSION.length() + 3) {
      throw new IOException("not an HTTP/1.1 response");
    }
    return new AnswerHead(
        (int) HeadLines.number(first.substring(VERSION.length(), VERSION.length() + 3)),
        head.length(),
        head.fields().containsKey(REFUSED),
        !"close".equalsIgnoreCase(head.fields().get("Connection")),
        head.fields().containsKey(IncomingStream.HEADER),
        head.fields().getOrDefault(TimingHeaders.TELL, ""));
  }
}
