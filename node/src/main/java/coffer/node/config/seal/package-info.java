/**
 * The keys outside Coffer that can seal its root key: in PKCS#11 modules, of Vault's transit engine
 * and of services with the KMS API.
 */
@NullMarked
package coffer.node.config.seal;

import org.jspecify.annotations.NullMarked;
