package coffer.simulation.standin;

import coffer.simulation.machine.Connection;
import coffer.simulation.machine.Host;
import coffer.simulation.machine.Network;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** The server side of Ratis's gRPC on the simulated network. */
final class GrpcServer extends Server {
  private final ServerServiceDefinition service;
  private final int port;
  private final RaftIdentity identity = RaftIdentity.current();
  private Optional<Network.Port> listening = Optional.empty();

  /** The last message of either side of a call. */
  record End(Status status, Metadata trailers) {}

  GrpcServer(ServerServiceDefinition service, int port) {
    this.service = service;
    this.port = port;
  }

  private final class Call<Q, A> extends ServerCall<Q, A> {
    private final ServerMethodDefinition<Q, A> method;
    private final Connection connection;
    private boolean closed;
    private boolean cancelled;

    Call(ServerMethodDefinition<Q, A> method, Connection connection) {
      this.method = method;
      this.connection = connection;
    }

    @SuppressWarnings("unchecked") // Both sides use the same method descriptor.
    void serve() {
      var listener = method.getServerCallHandler().startCall(this, new Metadata());
      try {
        while (true) {
          var message = identity.receive(connection, 0);
          if (message instanceof End) {
            listener.onHalfClose();
          } else {
            listener.onMessage((Q) message);
          }
        }
      } catch (IOException ended) {
        cancelled = !closed;
      } catch (RuntimeException failed) {
        close(Status.UNKNOWN.withCause(failed), new Metadata());
      }
      if (cancelled) {
        Thread.startVirtualThread(listener::onCancel);
      } else {
        listener.onComplete();
      }
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(A message) {
      identity.send(connection, message);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      closed = true;
      identity.send(connection, new End(status.withCause(null), trailers));
      connection.close();
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
      return method.getMethodDescriptor();
    }
  }

  @Override
  public Server start() {
    listening = Optional.of(Host.current().network().listen(port, this::serve));
    return this;
  }

  private void serve(Connection connection) throws IOException {
    new Call<>(service.getMethod((String) identity.receive(connection, 0)), connection).serve();
  }

  @Override
  public Server shutdown() {
    listening.ifPresent(Network.Port::close);
    listening = Optional.empty();
    return this;
  }

  @Override
  public Server shutdownNow() {
    return shutdown();
  }

  @Override
  public boolean isShutdown() {
    return listening.isEmpty();
  }

  @Override
  public boolean isTerminated() {
    return isShutdown();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isShutdown();
  }

  @Override
  public void awaitTermination() {}
}
