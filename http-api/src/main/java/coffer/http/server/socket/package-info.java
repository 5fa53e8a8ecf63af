/** The TCP connections of clients, which their streams read and write without an actor between. */
@NullMarked
package coffer.http.server.socket;

import org.jspecify.annotations.NullMarked;
