/** Signature Version 2, which older clients and the defaults of boto3's presigned URLs use. */
@NullMarked
package coffer.http.auth.sigv2;

import org.jspecify.annotations.NullMarked;
