/** The KMS API, in the JSON protocol of AWS. */
@NullMarked
package coffer.http.kms;

import org.jspecify.annotations.NullMarked;
