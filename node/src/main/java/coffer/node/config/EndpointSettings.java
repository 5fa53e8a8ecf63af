package coffer.node.config;

/**
 * Further settings of the port for clients. This record is not part of the Java API, so unlike
 * {@link ClientSettings} it can gain components.
 */
public record EndpointSettings(DrainSettings drain) {
  static final EndpointSettings DEFAULT = new EndpointSettings(DrainSettings.DEFAULT);

  /**
   * @throws StartException for an invalid value
   */
  static EndpointSettings of(SettingsFile file, Environment environment) {
    return new EndpointSettings(DrainSettings.of(file, environment));
  }
}
