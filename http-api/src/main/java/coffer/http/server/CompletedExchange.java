package coffer.http.server;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A request with its answer, after the last byte.
 *
 * @param scope as {@link ExchangeListener#begin} created it
 * @param request without bucket and key if its address was refused
 * @param protocol for example {@code HTTP/1.1}
 * @param cipherSuite empty without TLS, and behind a trusted proxy
 * @param bytesSent of the answer's content
 * @param start when the head of the request had arrived
 * @param total from {@code start} to the last byte of the answer
 * @param turnAround from the last byte of the request to the first of the answer; empty if the
 *     answer was first
 */
public record CompletedExchange(
    RequestScope scope,
    S3Request request,
    String protocol,
    Optional<String> cipherSuite,
    S3Response response,
    long bytesSent,
    Instant start,
    Duration total,
    Optional<Duration> turnAround) {}
