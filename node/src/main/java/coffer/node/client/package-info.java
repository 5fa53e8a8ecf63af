/** Another server, named by the settings of the AWS CLI, and signed requests to it. */
@NullMarked
package coffer.node.client;

import org.jspecify.annotations.NullMarked;
