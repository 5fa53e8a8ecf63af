/**
 * The policy language of IAM: parser, semantic checks and evaluation of identity, key and bucket
 * policies. Independent of the services whose requests it authorizes.
 */
@NullMarked
package coffer.policy;

import org.jspecify.annotations.NullMarked;
