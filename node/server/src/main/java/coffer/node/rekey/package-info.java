/**
 * Ends the dependence on key material that has leaked: {@code coffer retire-key} for one KMS key,
 * and {@code coffer rekey} for everything that an earlier root key opened.
 *
 * <p>The attacker has the leaked key and an old backup, and so every data key of that time.
 * Rewrapping does not help. Data needs new data keys, and its old ciphertext must leave the disks.
 *
 * <p>Begin with {@link coffer.node.rekey.Rekeying}, which takes these steps:
 *
 * <ol>
 *   <li>Give the keys new material, and wait until no leader commits a write under the old one.
 *       From then on the number of dependents can only fall.
 *   <li>Re-encrypt, until a count over a snapshot of each bucket finds no dependent.
 *   <li>Erase the old ciphertext and wrapped keys from the files of every node.
 * </ol>
 *
 * <p>Each step can be repeated. The rows of the objects show what is done, so a run that is resumed
 * needs no saved position. Success is reported only on the word of every node.
 */
@NullMarked
package coffer.node.rekey;

import org.jspecify.annotations.NullMarked;
