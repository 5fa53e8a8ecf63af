/**
 * A node of the lab or the rig: the usual node, given a clock, disks, a key service and targets
 * that fail on request. Only the main class {@link coffer.node.lab.LabNode} loads this package.
 * {@code coffer serve} never does, whatever its options, variables and settings are.
 */
@NullMarked
package coffer.node.lab;

import org.jspecify.annotations.NullMarked;
