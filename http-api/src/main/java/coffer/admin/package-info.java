/**
 * The admin API without a transport: its operations, and the course of a call. Begin with {@link
 * coffer.admin.AdminApi}.
 */
@NullMarked
package coffer.admin;

import org.jspecify.annotations.NullMarked;
