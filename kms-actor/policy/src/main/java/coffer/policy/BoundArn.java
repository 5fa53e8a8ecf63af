package coffer.policy;

import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An ARN as it means one user or role, and no earlier or later one of that name. The holders of an
 * ARN are counted from 0: its generation ends when the holder is deleted or renamed.
 *
 * <p>Stored policies and grants write generation 2 as {@code ARN#2}, which no identity can be
 * called. The ARN alone means generation 0, so what was stored before generations were counted is
 * bound as it stands.
 */
public record BoundArn(String arn, int generation) {
  private static final Pattern NUMBERED = Pattern.compile("(arn:.+)#(0|[1-9][0-9]{0,8})");

  /** Reads a stored name. One that is no ARN, such as that of a service, has generation 0. */
  public static BoundArn parse(String name) {
    if (name.indexOf('#') < 0) {
      return new BoundArn(name, 0);
    }
    var numbered = NUMBERED.matcher(name);
    return numbered.matches()
        ? new BoundArn(numbered.group(1), Integer.parseInt(numbered.group(2)))
        : new BoundArn(name, 0);
  }

  /**
   * What the values of a stored {@code Principal} element mean. An ARN that stands beside a
   * numbered form of itself means nothing: it is there for nodes of releases that match by name,
   * which would otherwise lose a Deny.
   */
  public static List<BoundArn> meantBy(List<String> values) {
    var numbered = new HashSet<String>();
    for (var value : values) {
      var arn = parse(value).arn();
      if (!arn.equals(value)) {
        numbered.add(arn);
      }
    }
    return values.stream().filter(value -> !numbered.contains(value)).map(BoundArn::parse).toList();
  }

  /** The shortest stored name, by which principals, policies and grants are compared. */
  public String name() {
    return generation == 0 ? arn : numbered();
  }

  /** The stored name with its number, even if that is 0. */
  public String numbered() {
    return arn + "#" + generation;
  }
}
