package coffer.lab.cluster;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** A network between nodes and clients, whose links can be broken. */
public sealed interface NodeNetwork extends AutoCloseable
    permits NamespaceNetwork, LoopbackNetwork {

  /** Reverts a fault; to be called once. */
  interface Undo {
    void undo() throws IOException;
  }

  /** Returns the reason why the network has no namespaces; empty if it has. */
  String obstacleToNamespaces();

  /** Describes the network in one line. */
  String describe();

  /** Returns the address that the node listens on for clients. */
  String host(NodeId node);

  /** Returns the address or name by which the other nodes reach the node. */
  String clusterHost(NodeId node);

  /** Returns the address at which nodes reach servers of this process. */
  default String clientHost() {
    return "127.0.0.1";
  }

  /** Returns the JVM options that a node needs to reach the others. */
  List<String> jvmOptions(NodeId node);

  /** Returns the node's S3 port. */
  int s3Port(NodeId node);

  /** Returns the first of the node's ports for other nodes. */
  int clusterPort(NodeId node);

  /** Returns the node's S3 endpoint for clients, behind all links that can be broken. */
  URI endpoint(NodeId node);

  /** Notes that a node is ready, so that connections to it must be accepted. */
  default void started(NodeId node) {}

  /** Notes that a node is about to close its ports. */
  default void stopping(NodeId node) {}

  /** Notes that a node has ended, so that connections to it must be refused. */
  default void stopped(NodeId node) {}

  /** Returns a command line that runs the command in the node's network. */
  List<String> inside(NodeId node, List<String> command);

  /**
   * Cuts one direction between two nodes: packets from one to the other are dropped, or, where that
   * is not possible, connections that the one has opened to the other carry nothing.
   */
  Undo cut(NodeId from, NodeId to) throws IOException;

  /**
   * Changes what happens to data from one node to another.
   *
   * @throws UnsupportedOperationException in a network with namespaces, which breaks whole nodes
   */
  Undo change(NodeId from, NodeId to, LinkCondition condition);

  /** Cuts the node off from clients. */
  Undo cutClients(NodeId node) throws IOException;

  /**
   * Drops incoming and outgoing packets of the node at random.
   *
   * @param probability between 0 and 1
   */
  Undo lose(NodeId node, double probability) throws IOException;

  /** Delays outgoing packets of the node by {@code delay}, plus or minus up to {@code jitter}. */
  Undo delay(NodeId node, Duration delay, Duration jitter) throws IOException;

  /** Limits the rate of the node's outgoing traffic. */
  Undo slow(NodeId node, long kilobitsPerSecond) throws IOException;

  /** Removes the network. Safe after failures and when called again. */
  @Override
  void close();
}
