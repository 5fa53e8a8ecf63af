/**
 * The HTTP front end. {@link coffer.http.Gateway} hands each request to one of the APIs below it.
 */
@NullMarked
package coffer.http;

import org.jspecify.annotations.NullMarked;
