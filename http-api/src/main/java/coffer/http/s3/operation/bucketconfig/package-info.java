@NullMarked
package coffer.http.s3.operation.bucketconfig;

import org.jspecify.annotations.NullMarked;
