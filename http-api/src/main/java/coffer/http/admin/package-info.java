/**
 * The admin API on the S3 port: signatures and policies. Begin with {@link
 * coffer.http.admin.AdminEndpoint}.
 */
@NullMarked
package coffer.http.admin;

import org.jspecify.annotations.NullMarked;
