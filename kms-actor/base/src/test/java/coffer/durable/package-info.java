@NullMarked
package coffer.durable;

import org.jspecify.annotations.NullMarked;
