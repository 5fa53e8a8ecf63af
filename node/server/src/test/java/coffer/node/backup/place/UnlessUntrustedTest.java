package coffer.node.backup.place;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;

final class UnlessUntrustedTest {
  private static void retryAfter(IOException failure) {
    var retries = new UnlessUntrusted(AwsRetryStrategy.standardRetryStrategy());
    var token = retries.acquireInitialToken(AcquireInitialTokenRequest.create("test")).token();
    retries.refreshRetryToken(
        RefreshRetryTokenRequest.builder()
            .token(token)
            .failure(SdkClientException.create("failed", failure))
            .build());
  }

  @Test
  void brokenHandshakeIsRepeatedButNotARefusedCertificate() {
    assertDoesNotThrow(() -> retryAfter(new SSLHandshakeException("the peer hung up")));
    var unknown = new SSLHandshakeException("no path", new CertificateException());
    assertThrows(TokenAcquisitionFailedException.class, () -> retryAfter(unknown));
    var otherName = new SSLPeerUnverifiedException("another name");
    assertThrows(TokenAcquisitionFailedException.class, () -> retryAfter(otherName));
  }
}
