/**
 * What nodes report about themselves, and how the reports travel. Begin with {@link
 * coffer.node.cluster.report.NodeReport}, the report of one node, and {@link
 * coffer.node.cluster.report.Reports}, all that one node has heard. The records are exchanged as
 * JSON, so their components must keep their names.
 */
@NullMarked
package coffer.node.cluster.report;

import org.jspecify.annotations.NullMarked;
