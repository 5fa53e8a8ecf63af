package coffer.http.declared;

import coffer.http.kms.KmsEndpoint;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.key.DefaultKeyPolicy;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.Stored;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** KMS keys, each of which is known by its declared alias. */
record DeclaredKeys(RootCalls calls, KmsEndpoint kms, KeyTable table, PrincipalBinding principals)
    implements Resources {
  private static final Pattern ARN =
      Pattern.compile("arn:[^:]+:kms:[^:]*:([0-9]{12}):(?:key/)?([^:]+)");

  Optional<KeyRecord> key(String account, String alias) {
    return table
        .alias(account, alias)
        .flatMap(found -> table.key(account, found.value().keyId()))
        .map(Stored::value);
  }

  /** Finds a key by its alias, its id or the ARN of either. An ARN may name another account. */
  Optional<KeyRecord> named(String account, String name) {
    var arn = ARN.matcher(name);
    if (arn.matches()) {
      return named(arn.group(1), arn.group(2));
    }
    return name.startsWith("alias/")
        ? key(account, name)
        : table.key(account, name).map(Stored::value);
  }

  @Override
  public Optional<Found> find(Declaration declared) {
    return key(declared.account(), declared.name()).map(this::found);
  }

  private Found found(KeyRecord key) {
    if (key.state() == KeyState.PENDING_DELETION) {
      throw new Refusal("The key is pending deletion, and is left as it is.");
    }
    var settings = new HashMap<String, String>();
    for (var setting : KeySetting.values()) {
      settings.put(
          setting.setting(),
          switch (setting) {
            case SPEC -> key.spec().name();
            case USAGE -> key.usage().name();
            case DESCRIPTION -> key.description();
            case ROTATION ->
                key.rotation().enabled() ? Integer.toString(key.rotation().periodDays()) : "0";
            case POLICY -> Comparables.ofJson(principals.shownPolicy(key.policy()));
          });
    }
    return new Found(key.keyId(), settings);
  }

  @Override
  public String comparable(Declaration declared, Declaration.Value value) {
    return KeySetting.of(value.setting()) == KeySetting.POLICY
        ? Comparables.ofJson(value.text())
        : value.text();
  }

  @Override
  public Optional<String> usual(Declaration declared, String setting) {
    return switch (KeySetting.of(setting)) {
      case SPEC, USAGE -> Optional.empty();
      case DESCRIPTION -> Optional.of("");
      case ROTATION -> Optional.of("0");
      case POLICY -> Optional.of(DefaultKeyPolicy.ofCustomerKey(declared.account()));
    };
  }

  @Override
  public Optional<String> create(Declaration declared) {
    var request = new HashMap<String, String>();
    declared.text(KeySetting.SPEC.setting()).ifPresent(spec -> request.put("KeySpec", spec));
    declared.text(KeySetting.USAGE.setting()).ifPresent(usage -> request.put("KeyUsage", usage));
    return Optional.of(call(declared, "CreateKey", request).at("/KeyMetadata/KeyId").asText());
  }

  @Override
  public boolean name(Declaration declared, String id) {
    var key = table.key(declared.account(), id);
    if (key.isEmpty() || key.get().value().state() == KeyState.PENDING_DELETION) {
      return false;
    }
    call(declared, "CreateAlias", Map.of("AliasName", declared.name(), "TargetKeyId", id));
    return true;
  }

  @Override
  public void set(Declaration declared, Declaration.Value value) {
    var id = key(declared.account(), declared.name()).orElseThrow().keyId();
    var text = value.text();
    switch (KeySetting.of(value.setting())) {
      case SPEC, USAGE ->
          throw new Refusal("This cannot be changed. Declare a new key with another alias.");
      case DESCRIPTION ->
          call(declared, "UpdateKeyDescription", Map.of("KeyId", id, "Description", text));
      case ROTATION -> rotate(declared, id, Integer.parseInt(text));
      case POLICY ->
          call(
              declared,
              "PutKeyPolicy",
              Map.of("KeyId", id, "PolicyName", "default", "Policy", text));
    }
  }

  private void rotate(Declaration declared, String id, int days) {
    if (days == 0) {
      call(declared, "DisableKeyRotation", Map.of("KeyId", id));
    } else {
      call(declared, "EnableKeyRotation", Map.of("KeyId", id, "RotationPeriodInDays", days));
    }
  }

  private JsonNode call(Declaration declared, String operation, Map<String, ?> parameters) {
    return calls.kms(kms, declared.account(), operation, parameters);
  }
}
