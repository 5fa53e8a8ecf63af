/**
 * The configuration of a node, from command line, environment and configuration file, and its data
 * folder.
 */
@NullMarked
package coffer.node.config;

import org.jspecify.annotations.NullMarked;
