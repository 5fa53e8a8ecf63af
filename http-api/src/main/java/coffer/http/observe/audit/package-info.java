@NullMarked
package coffer.http.observe.audit;

import org.jspecify.annotations.NullMarked;
