package coffer.http.declared;

import java.util.Arrays;

/** The settings of a declared key, in the order in which they are applied. */
public enum KeySetting {
  SPEC("spec"),
  USAGE("usage"),
  DESCRIPTION("description"),
  ROTATION("rotation-days"),

  /** The policy is last, since it may deny the other changes. */
  POLICY("policy");

  private final String setting;

  KeySetting(String setting) {
    this.setting = setting;
  }

  /** The name in the configuration file. */
  public String setting() {
    return setting;
  }

  static KeySetting of(String setting) {
    return Arrays.stream(values())
        .filter(one -> one.setting.equals(setting))
        .findFirst()
        .orElseThrow();
  }
}
