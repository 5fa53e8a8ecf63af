@NullMarked
package coffer.http.s3.operation.upload;

import org.jspecify.annotations.NullMarked;
