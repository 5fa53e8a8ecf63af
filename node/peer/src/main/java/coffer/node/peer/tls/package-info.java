/**
 * The certificate authority of a cluster, and TLS between nodes and for the S3 endpoint. Begin with
 * {@link coffer.node.peer.tls.ClusterAuthority} and {@link coffer.node.peer.tls.NodeTls}.
 */
@NullMarked
package coffer.node.peer.tls;

import org.jspecify.annotations.NullMarked;
