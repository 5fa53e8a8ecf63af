/** What an import tells its user: findings, progress and the result. */
@NullMarked
package coffer.node.importer.report;

import org.jspecify.annotations.NullMarked;
