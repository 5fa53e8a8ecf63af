/** The audit records of requests: who asked for what, and with which result. */
@NullMarked
package coffer.http.observe.audit;

import org.jspecify.annotations.NullMarked;
