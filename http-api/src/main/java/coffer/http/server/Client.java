package coffer.http.server;

import coffer.http.wire.Connection.Route;
import java.util.Optional;

/**
 * Where a request comes from, and how it left there: what policies, logs and links go by.
 *
 * @param address an IP address, or {@value Hop#UNKNOWN}
 * @param tlsVersion for example {@code 1.3}; empty without TLS, and if a proxy does not tell it
 */
record Client(String address, boolean tls, Optional<String> tlsVersion, Route route) {}
