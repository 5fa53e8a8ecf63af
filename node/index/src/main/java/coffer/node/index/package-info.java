/**
 * The index of buckets, objects, uploads, garbage, members and KMS keys, replicated by Raft. Begin
 * with {@link coffer.node.index.ObjectIndex}, its interface, then {@link
 * coffer.node.index.IndexNode}, which assembles it. Its packages depend on each other from top to
 * bottom:
 *
 * <pre>
 *        index
 *          |
 *        group
 *       /     \
 *  decision    |
 *      |       |
 *    call   database
 *       \     /
 *         row
 *          |
 *       record
 * </pre>
 *
 * Of these, other modules use only this package and {@code record}.
 */
@NullMarked
package coffer.node.index;

import org.jspecify.annotations.NullMarked;
