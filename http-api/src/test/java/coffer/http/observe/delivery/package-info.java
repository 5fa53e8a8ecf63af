@NullMarked
package coffer.http.observe.delivery;

import org.jspecify.annotations.NullMarked;
