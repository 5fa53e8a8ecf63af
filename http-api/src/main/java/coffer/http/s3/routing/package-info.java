@NullMarked
package coffer.http.s3.routing;

import org.jspecify.annotations.NullMarked;
