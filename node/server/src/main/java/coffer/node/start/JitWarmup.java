package coffer.node.start;

import coffer.kms.envelope.CipherWarmup;
import coffer.store.checksum.DigestWarmup;
import java.time.Duration;

/**
 * The warm-up of ciphers and digests, so that the just-in-time compiler optimizes them before there
 * are many requests. It does so early for methods that were compiled when the ahead-of-time cache
 * was made; therefore {@code deploy/bin/train.sh} asks for more rounds then.
 */
final class JitWarmup {
  private static final int ROUNDS = Integer.getInteger("coffer.warming-rounds", 5_000);
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private JitWarmup() {}

  static void run() {
    CipherWarmup.run(ROUNDS, LIMIT);
    DigestWarmup.run(ROUNDS, LIMIT);
  }
}
