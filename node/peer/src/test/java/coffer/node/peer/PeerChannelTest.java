package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import coffer.node.peer.tls.NodeName;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerChannelTest {
  private static final class WithoutMemory implements PeerChannel.Calls {
    @Override
    public CallAdmission admit(
        HttpRequest head, Optional<NodeName> caller, InetAddress from, boolean crowded) {
      return new CallAdmission.Accepted(_ -> fail("handled"), byte[]::new, _ -> {}, 100, true);
    }

    @Override
    public boolean mayCall(NodeName caller, String path) {
      return true;
    }

    @Override
    public boolean reserve(PeerTraffic traffic, long bytes) {
      return false;
    }

    @Override
    public void release(PeerTraffic traffic, long bytes) {
      fail("nothing was reserved");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/chunks/write/ab/1", "/index/write"})
  void callsThatFindNoMemoryAreToBeSentAgain(String path) {
    var channel =
        new EmbeddedChannel(
            new PeerChannel(
                new WithoutMemory(),
                _ -> Optional.empty(),
                () -> false,
                Optional::empty,
                Duration.ofMinutes(1))) {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
          }
        };
    var call = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, path);
    call.content().writeByte(1);
    HttpUtil.setContentLength(call, 1);

    channel.writeInbound(call);

    assertEquals(429, channel.<HttpResponse>readOutbound().status().code());
    channel.finishAndReleaseAll();
  }
}
