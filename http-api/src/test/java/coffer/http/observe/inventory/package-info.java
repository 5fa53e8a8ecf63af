@NullMarked
package coffer.http.observe.inventory;

import org.jspecify.annotations.NullMarked;
