package coffer.http.batch;

import coffer.http.auth.admission.Admission;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.S3Roles;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.operation.S3Operation;
import coffer.leniency.Strictness;
import coffer.store.bucket.Buckets;
import coffer.store.object.Objects;
import java.util.function.UnaryOperator;

/**
 * The parts of the gateway through which jobs work.
 *
 * @param operations routes a call, and handles and audits it like that of a client
 * @param reencryption puts the limits and the audit record of a client's call around a
 *     re-encryption
 */
public record JobGateway(
    S3Operation operations,
    UnaryOperator<S3Operation> reencryption,
    Access access,
    S3Roles roles,
    EncryptionDecider encryption,
    Admission admission,
    Buckets buckets,
    Objects objects,
    String region,
    Strictness strictness) {}
