package coffer.admin;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call, for the audit log.
 *
 * @param parameters JSON values without secrets; null if the call was refused before they were read
 * @param details {@code channel}, and {@code forwardedTo} or {@code forwardedBy} with a node's id
 * @param error null if it succeeded; a stream counts as that when it begins
 */
public record AdminRecord(
    String operation,
    boolean readOnly,
    AdminCaller caller,
    @Nullable Object parameters,
    Map<String, String> details,
    AdminException.@Nullable Body error) {}
