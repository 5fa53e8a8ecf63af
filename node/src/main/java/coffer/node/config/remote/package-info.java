/** Another server, named by the settings of the AWS CLI, and signed requests to it. */
@NullMarked
package coffer.node.config.remote;

import org.jspecify.annotations.NullMarked;
