/**
 * The client of another server, named by the settings of the AWS CLI: signed requests to it, its
 * listings, and the copying of a version, which import and replication share.
 */
@NullMarked
package coffer.node.client;

import org.jspecify.annotations.NullMarked;
