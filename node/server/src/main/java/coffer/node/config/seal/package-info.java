/**
 * The keys outside Coffer that can seal its root key: in PKCS#11 modules, of Vault's transit
 * engine, of services with the KMS API and behind commands.
 */
@NullMarked
package coffer.node.config.seal;

import org.jspecify.annotations.NullMarked;
