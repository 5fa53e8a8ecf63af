/** The operator's calls that manage webhooks and sites, as an extension of the IAM API. */
@NullMarked
package coffer.http.event.targets;

import org.jspecify.annotations.NullMarked;
