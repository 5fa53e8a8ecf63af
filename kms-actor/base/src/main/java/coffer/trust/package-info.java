/** The certificate authorities that a TLS connection trusts. */
@NullMarked
package coffer.trust;

import org.jspecify.annotations.NullMarked;
