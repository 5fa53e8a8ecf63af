/**
 * AWS Signature Version 4: parsing and verification of header and query signatures, and decoding of
 * signed bodies.
 */
@NullMarked
package coffer.http.auth.sigv4;

import org.jspecify.annotations.NullMarked;
