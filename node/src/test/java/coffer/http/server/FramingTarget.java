package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fuzz.FuzzTarget;
import java.util.ArrayList;
import java.util.List;

/** The requests of a connection, whose boundaries must not depend on how its data arrives. */
public final class FramingTarget implements FuzzTarget {
  private static final String REFUSED = "refused";

  @Override
  public boolean accepts(byte[] input) {
    var whole = events(List.of(input));
    assertEquals(whole, events(FuzzTarget.pieces(input)));
    return !whole.getLast().startsWith(REFUSED);
  }

  /** Drives the scanner as {@link RequestLimits} does. */
  private static List<String> events(List<byte[]> reads) {
    var framing = new RequestFraming(2048, 4, length -> length < 100);
    var chunked = new ChunkedBody();
    var events = new ArrayList<String>();
    int offset = 0;
    for (var read : reads) {
      for (int at = 0, length; at < read.length; at += length) {
        if (framing.isInChunkedBody()) {
          length = chunked.decode(read, at).consumed();
        } else {
          length = framing.scan(read, at);
          assertTrue(framing.escapes().copy(read, at, length).size() >= length);
        }
        assertTrue(length > 0, "no progress");
        offset += length;
        if (framing.headTooLong() || framing.isLengthInvalid() || chunked.isInvalid()) {
          events.add(REFUSED + " at " + offset);
          return events;
        }
        var capitalized = framing.takeCapitalized();
        if (capitalized != null) {
          events.add(offset + ": " + capitalized);
        }
        if (chunked.isComplete()) {
          events.add("chunks end at " + offset);
          framing.endChunkedBody();
          chunked = new ChunkedBody();
        }
      }
    }
    events.add(framing.isInHead() + " " + framing.bodyBytesLeft() + " " + chunked.chunkBytesLeft());
    return events;
  }
}
