package coffer.node.peer;

import java.io.InputStream;
import java.time.Duration;

/** The base of fakes that only answer calls: they have no streams, and avoid no node. */
public interface FakePeerCalls extends PeerCalls {
  @Override
  default InputStream open(Member to, String path, byte[] body, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  default boolean reachable(Member member) {
    return true;
  }
}
