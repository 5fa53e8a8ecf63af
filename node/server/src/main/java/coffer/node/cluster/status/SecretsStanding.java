package coffer.node.cluster.status;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a drive of the answering node can give away of the root key and the root credentials. Each
 * list has {@link #KEY}, {@link #CREDENTIALS}, both or none.
 *
 * @param onDrive those whose file in the clear shares a file system with a drive
 * @param exposed those that drives have had in the clear, and that still open something
 * @param sharesMissing whether the drives should replace a lost host folder, and could not
 */
public record SecretsStanding(List<String> onDrive, List<String> exposed, boolean sharesMissing) {
  public static final String KEY = "the root key";
  public static final String CREDENTIALS = "the root credentials";
  public static final SecretsStanding SAFE = new SecretsStanding(List.of(), List.of());

  public SecretsStanding(List<String> onDrive, List<String> exposed) {
    this(onDrive, exposed, false);
  }

  public Stream<HealthCondition> conditions() {
    return Stream.concat(
        ConditionKind.KEY_SHARES_MISSING.of(
            sharesMissing ? 1 : 0,
            "The drives in service could not replace the root key in the host folder."),
        ofExposure());
  }

  private Stream<HealthCondition> ofExposure() {
    return Stream.concat(
        ConditionKind.SECRETS_ON_DRIVE.of(
            onDrive.size(),
            "A file system with a drive of the answering node also has %s in the clear."
                .formatted(String.join(" and ", onDrive))),
        ConditionKind.SECRETS_EXPOSED.of(
            exposed.size(),
            "Old drives, copies and free blocks of the answering node may still hold %s."
                .formatted(String.join(" and ", exposed))));
  }
}
