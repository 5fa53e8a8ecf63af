/**
 * The rotation of the root credentials that Coffer generated. Begin with {@link
 * coffer.node.cluster.credentials.RootUser}.
 */
@NullMarked
package coffer.node.cluster.credentials;

import org.jspecify.annotations.NullMarked;
