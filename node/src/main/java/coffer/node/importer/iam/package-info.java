/** The import of MinIO's users, groups, policies and service accounts, through the IAM API. */
@NullMarked
package coffer.node.importer.iam;

import org.jspecify.annotations.NullMarked;
