/**
 * The sessions of directory buckets as the store knows them: the record of live ones, and the
 * revocations that end them (decision 57). Begin with {@link coffer.store.session.Sessions}.
 */
@NullMarked
package coffer.store.session;

import org.jspecify.annotations.NullMarked;
