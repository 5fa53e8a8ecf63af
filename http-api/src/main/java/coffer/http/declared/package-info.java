/** The keys, queues and buckets that a node's configuration declares, and how they are applied. */
@NullMarked
package coffer.http.declared;

import org.jspecify.annotations.NullMarked;
