package coffer.lab.gateway;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** The way of one body from one connection to another, byte for byte. */
final class BodyRelay {
  private final Wire from;
  private final Wire to;
  private final Framing framing;
  private final List<Line> lines;
  private final long cut;
  private final Consumer<ByteBuffer> reader;
  private volatile long passed;

  /**
   * @param cut the body is passed on up to this byte only; {@link Long#MAX_VALUE} for all of it
   * @param reader sees what is passed on, without the framing
   */
  BodyRelay(
      Wire from,
      Wire to,
      Framing framing,
      List<Line> lines,
      long cut,
      Consumer<ByteBuffer> reader) {
    this.from = from;
    this.to = to;
    this.framing = framing;
    this.lines = lines;
    this.cut = cut;
    this.reader = reader;
  }

  /** Passes the body on. Returns false if it was cut. */
  boolean run() throws IOException {
    while (!framing.ended()) {
      if (!from.arrived().hasRemaining() && !from.fill()) {
        if (framing instanceof Framing.UntilClose) {
          return true;
        }
        throw new EOFException("the connection ended within a body");
      }
      passArrived();
      if (passed >= cut) {
        return false;
      }
    }
    return true;
  }

  private void passArrived() throws IOException {
    var arrived = from.arrived();
    int end = arrived.limit();
    long most = cut - passed;
    for (var line : lines) {
      most = Math.min(most, line.slice());
    }
    if (arrived.remaining() > most) {
      arrived.limit(arrived.position() + (int) most);
    }
    int length = framing.take(arrived, reader);
    arrived.limit(arrived.position() + length);
    try {
      for (var line : lines) {
        line.pass(length);
      }
      to.write(arrived);
    } finally {
      arrived.limit(end);
    }
    long sum = passed + length;
    passed = sum;
  }

  /** Reads the rest of the body and drops it. */
  static void discard(Wire from, Framing framing) throws IOException {
    while (!framing.ended()) {
      from.require();
      var arrived = from.arrived();
      arrived.position(arrived.position() + framing.take(arrived));
    }
  }

  long passed() {
    return passed;
  }
}
