package coffer.node.index.log.raft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The refusal of Raft's requests that are meant for another replica. Ratis 3.3 carries them out,
 * and a leader credits the answer to the replica that it has dialled. A node at the former address
 * of a voter would so acknowledge entries in that voter's name.
 */
final class AddresseeCheck implements InvocationHandler {
  private final RaftServer server;

  private AddresseeCheck(RaftServer server) {
    this.server = server;
  }

  /** The server as the transport is to call it. */
  static RaftServer around(RaftServer server) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            new AddresseeCheck(server));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    var head = arguments == null ? null : head(arguments[0]);
    if (head != null && !head.getReplyId().equals(server.getId().toByteString())) {
      throw new ServerNotReadyException(
          "replica " + head.getReplyId().toStringUtf8() + " is no longer at this address");
    }
    try {
      return method.invoke(server, arguments);
    } catch (InvocationTargetException failed) {
      throw failed.getTargetException();
    }
  }

  private static @Nullable RaftRpcRequestProto head(@Nullable Object argument) {
    return switch (argument) {
      case AppendEntriesRequestProto request -> request.getServerRequest();
      case RequestVoteRequestProto request -> request.getServerRequest();
      case InstallSnapshotRequestProto request -> request.getServerRequest();
      case StartLeaderElectionRequestProto request -> request.getServerRequest();
      case null, default -> null;
    };
  }
}
