package coffer.iam.operation;

import coffer.kms.ring.KeyRing.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of the table of IAM operations.
 *
 * @param name in the API, for example {@code CreateUser}; also the action that policies must allow
 * @param area the section of the manual
 * @param resource finds the resource that the action is about
 * @param further finds the other permissions that it needs
 * @param decision reads the directory and decides; called again after a conflict
 */
public record IamOperation(
    String name, Area area, ResourceOf resource, Further further, Decision decision) {

  /** An operation that needs only the permission of its own name. */
  public IamOperation(String name, Area area, ResourceOf resource, Decision decision) {
    this(name, area, resource, (call, target) -> List.of(), decision);
  }

  /** The sections of the manual. */
  public enum Area {
    USERS("Users"),
    ACCESS_KEYS("Access keys"),
    GROUPS("Groups"),
    ROLES("Roles"),
    MANAGED_POLICIES("Managed policies"),
    PROVIDERS("OpenID Connect providers"),
    ACCOUNT("Account"),
    TENANTS("[Managing accounts](accounts.md)"),
    TARGETS("[Managing webhooks and sites](targets.md)"),
    KEYS("[Finding what needs a KMS key](kms-api.md#what-still-needs-a-key)"),
    SIMULATION("Policy simulation"),
    ABSENT("Features that no user or role has");

    private final String title;

    Area(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  /** Finds what a call is about. */
  @FunctionalInterface
  interface ResourceOf {
    Target of(IamCall call);
  }

  /**
   * What the caller's policies have to allow.
   *
   * @param operation the action without its prefix {@code iam:}
   */
  record Permission(String operation, Target target) {}

  /** Finds the permissions that a call needs beside that of its own name. */
  @FunctionalInterface
  interface Further {
    List<Permission> of(IamCall call, Target target);

    /** Tags can decide on access, so a creation with tags also takes the permission to tag. */
    static Further tagging(String word) {
      return (call, target) ->
          target.newTags().isEmpty() ? List.of() : List.of(new Permission("Tag" + word, target));
    }
  }

  /** The decision about a call. Fails with IamException. */
  @FunctionalInterface
  interface Decision {
    Outcome decide(IamCall call);
  }

  /**
   * The outcome of a call: the rows to write and the answer, which is sent once they are durable.
   */
  record Outcome(List<Write> writes, Fields answer) {
    static Outcome answer(Fields answer) {
      return new Outcome(List.of(), answer);
    }

    static Outcome write(Write... writes) {
      return new Outcome(List.of(writes), new Fields());
    }

    Outcome withoutAnswer() {
      return new Outcome(writes, new Fields());
    }

    Outcome and(List<Write> more) {
      var all = new ArrayList<>(writes);
      all.addAll(more);
      return new Outcome(all, answer);
    }
  }

  /**
   * Whether no quota of memory stands against it. These operations take something away or are the
   * operator's, yet some store a few bytes, such as the ID of a deleted user.
   */
  boolean worksInFullAccount() {
    return area == Area.TENANTS || name.startsWith("Delete") || name.equals("UpdateAccessKey");
  }

  /** Whether the operation changes nothing. */
  public boolean readOnly() {
    return name.startsWith("Get") || name.startsWith("List") || name.startsWith("Simulate");
  }
}
