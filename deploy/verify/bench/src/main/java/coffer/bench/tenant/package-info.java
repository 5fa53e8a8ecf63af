/** The latency of one account while another floods the server. */
@NullMarked
package coffer.bench.tenant;

import org.jspecify.annotations.NullMarked;
