/** The job with which the Helm chart restarts its pods after an upgrade, one at a time. */
@NullMarked
package coffer.node.cli.rollout;

import org.jspecify.annotations.NullMarked;
