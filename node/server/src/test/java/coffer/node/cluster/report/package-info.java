@NullMarked
package coffer.node.cluster.report;

import org.jspecify.annotations.NullMarked;
