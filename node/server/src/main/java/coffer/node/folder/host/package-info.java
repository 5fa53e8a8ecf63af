/**
 * The generated root key and the root credentials, which are in the clear only in the {@link
 * coffer.node.config.HostFolder}. The drives have links to them, and the credentials wrapped by the
 * root key. Begin with {@link coffer.node.folder.host.HostSecrets}.
 */
@NullMarked
package coffer.node.folder.host;

import org.jspecify.annotations.NullMarked;
