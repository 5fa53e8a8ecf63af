/** The part of the SQS API that consumers of events use, in the JSON and query protocols of AWS. */
@NullMarked
package coffer.http.sqs;

import org.jspecify.annotations.NullMarked;
