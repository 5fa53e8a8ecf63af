package coffer.admin;

import java.util.Map;

/**
 * Who makes a call, as the audit log shows it.
 *
 * @param identity CloudTrail's {@code userIdentity}
 * @param address the client's, or {@code local} on the socket
 */
public record AdminCaller(
    Map<String, Object> identity, String address, String userAgent, String requestId) {}
