package coffer.http.wire.parameter;

import java.util.Map;
import java.util.Set;

/** The parameters of the operations of IAM and STS. The two have no operation of the same name. */
public final class FormParameters {
  private static final Map<String, Set<String>> IAM = ParameterTable.read("iam");
  private static final Map<String, Set<String>> ACCOUNTS = ParameterTable.read("accounts");
  private static final Map<String, Set<String>> TARGETS = ParameterTable.read("targets");
  private static final Map<String, Set<String>> STS = ParameterTable.read("sts");

  private FormParameters() {}

  /**
   * Whether an operation has a parameter.
   *
   * @param name as in the form, for example {@code Tags.member.1.Key}
   */
  public static boolean has(String operation, String name) {
    int dot = name.indexOf('.');
    var own = TARGETS.containsKey(operation) ? TARGETS : ACCOUNTS;
    var table = own.containsKey(operation) ? own : IAM;
    return table
        .getOrDefault(operation, STS.getOrDefault(operation, Set.of()))
        .contains(dot < 0 ? name : name.substring(0, dot));
  }
}
