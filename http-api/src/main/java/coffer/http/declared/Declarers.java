package coffer.http.declared;

import coffer.http.declared.Declaration.Kind;
import coffer.http.kms.KmsEndpoint;
import coffer.http.s3.operation.S3Operation;
import coffer.http.sqs.SqsEndpoint;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.KeyTable;
import coffer.leniency.Strictness;
import coffer.store.bucket.Buckets;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import java.util.Map;

/** The assembly of a {@link Declarer} from the endpoints that clients use too. */
public record Declarers(
    Declarer.Host host, KmsEndpoint kms, PrincipalBinding principals, Strictness strictness) {

  /** For a node without S3. */
  public Declarer ofKeys() {
    return new Declarer(host, Map.of(Kind.KEY, keys()));
  }

  /**
   * @param s3 routes a call, and handles and audits it like that of a client
   */
  public Declarer ofAll(SqsEndpoint sqs, S3Operation s3, Buckets buckets, String region) {
    var keys = keys();
    var calls = new RootCalls(strictness);
    return new Declarer(
        host,
        Map.of(
            Kind.KEY,
            keys,
            Kind.QUEUE,
            new DeclaredQueues(calls, sqs, new Targets<>(host.ring(), Queue.class)),
            Kind.BUCKET,
            new DeclaredBuckets(calls, s3, buckets, keys, principals, region)));
  }

  private DeclaredKeys keys() {
    return new DeclaredKeys(new RootCalls(strictness), kms, new KeyTable(host.ring()), principals);
  }
}
