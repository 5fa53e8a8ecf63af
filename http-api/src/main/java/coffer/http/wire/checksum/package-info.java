/** The checksums that a request declares, and their comparison with its body. */
@NullMarked
package coffer.http.wire.checksum;

import org.jspecify.annotations.NullMarked;
