/** The rules of server-side encryption: the algorithm and key of each request. */
@NullMarked
package coffer.http.s3.encryption;

import org.jspecify.annotations.NullMarked;
