@NullMarked
package coffer.http.inventory;

import org.jspecify.annotations.NullMarked;
