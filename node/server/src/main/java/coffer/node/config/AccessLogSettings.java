package coffer.node.config;

import coffer.logfile.Rotation;
import java.nio.file.Path;

/**
 * The settings of an access log that is switched on.
 *
 * @param folder of {@code access.log}
 */
public record AccessLogSettings(Path folder, Rotation rotation) {}
