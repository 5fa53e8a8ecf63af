@NullMarked
package coffer.http.s3.operation.listing;

import org.jspecify.annotations.NullMarked;
