package coffer.simulation.standin;

import coffer.simulation.machine.Connection;
import coffer.simulation.machine.Host;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** The client side of Ratis's gRPC on the simulated network. Each call has a connection. */
final class GrpcChannel extends ManagedChannel {
  private static final long CONNECT_MILLIS = 20_000;

  private final URI address;
  private final RaftIdentity identity = RaftIdentity.current();
  private final List<Connection> open = new ArrayList<>();
  private boolean shutdown;

  GrpcChannel(String hostAndPort) {
    address = URI.create("//" + hostAndPort);
  }

  private final class Call<Q, A> extends ClientCall<Q, A> {
    private final CallOptions options;
    private final Connection connection =
        Host.current().network().dial(address.getHost(), address.getPort());
    private Status failure = Status.UNAVAILABLE;

    Call(String method, CallOptions options) {
      this.options = options;
      identity.send(connection, method);
      open.add(connection);
      if (shutdown) {
        connection.close();
      }
    }

    @Override
    public void start(ClientCall.Listener<A> listener, Metadata headers) {
      Executor callbacks = Objects.requireNonNullElse(options.getExecutor(), Runnable::run);
      Thread.startVirtualThread(
          () -> {
            var end = receiveAll(answer -> callbacks.execute(() -> listener.onMessage(answer)));
            open.remove(connection);
            callbacks.execute(() -> listener.onClose(end.status(), end.trailers()));
          });
    }

    @SuppressWarnings("unchecked") // Both sides use the same method descriptor.
    private GrpcServer.End receiveAll(Consumer<A> answers) {
      try (connection) {
        connection.awaitAccepted(millisLeft(CONNECT_MILLIS));
        while (true) {
          var message = identity.receive(connection, millisLeft(0));
          if (message instanceof GrpcServer.End end) {
            return end;
          }
          answers.accept((A) message);
        }
      } catch (IOException | RuntimeException failed) {
        boolean late = failed instanceof SocketTimeoutException && options.getDeadline() != null;
        return new GrpcServer.End(
            (late ? Status.DEADLINE_EXCEEDED : failure).withCause(failed), new Metadata());
      }
    }

    private long millisLeft(long withoutDeadline) {
      var deadline = options.getDeadline();
      return deadline == null
          ? withoutDeadline
          : Math.max(1, deadline.timeRemaining(TimeUnit.MILLISECONDS));
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendMessage(Q message) {
      identity.send(connection, message);
    }

    @Override
    public void halfClose() {
      identity.send(connection, new GrpcServer.End(Status.OK, new Metadata()));
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
      failure = Status.CANCELLED;
      connection.close();
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    return new Call<>(method.getFullMethodName(), options);
  }

  @Override
  public String authority() {
    return address.getAuthority();
  }

  @Override
  public ManagedChannel shutdown() {
    shutdown = true;
    open.forEach(Connection::close);
    return this;
  }

  @Override
  public ManagedChannel shutdownNow() {
    return shutdown();
  }

  @Override
  public boolean isShutdown() {
    return shutdown;
  }

  @Override
  public boolean isTerminated() {
    return shutdown;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return shutdown;
  }
}
