@NullMarked
package coffer.http.s3.operation;

import org.jspecify.annotations.NullMarked;
