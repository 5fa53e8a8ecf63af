/** Runs the code blocks of the manual against a node, as a reader would type them. */
package coffer.manual;
