package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamOperation.Area;
import coffer.iam.operation.IamOperation.Further;
import coffer.iam.operation.IamOperation.Outcome;
import coffer.iam.operation.IamOperation.Permission;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Grants;
import coffer.iam.record.Identity.Kind;
import coffer.kms.ring.KeyRing.Write;
import coffer.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The creation, description, change and deletion of users, groups and roles. */
final class IdentityOperations {
  /** More than AWS allows by default: all of them are in the memory of every node. */
  static final int IDENTITIES_MAX = 50_000;

  static final int GROUPS_MAX = 10;

  /** Members of a group at most that can be renamed with it, in one entry of the log. */
  private static final int RENAMED_MAX = 1000;

  private final IamEnvironment of;

  private IdentityOperations(IamEnvironment of) {
    this.of = of;
  }

  static void add(List<IamOperation> table, IamEnvironment of) {
    var operations = new IdentityOperations(of);
    operations.add(table, Kind.USER, Area.USERS);
    operations.add(table, Kind.GROUP, Area.GROUPS);
    operations.add(table, Kind.ROLE, Area.ROLES);
    operations.addGroupMembers(table);
  }

  private void add(List<IamOperation> table, Kind kind, Area area) {
    var word = kind.word();
    var about = of.about(kind);
    table.add(
        new IamOperation(
            "Create" + word,
            area,
            call -> created(kind, call),
            Further.tagging(word),
            call -> create(kind, call)));
    table.add(
        switch (kind) {
          case USER -> new IamOperation("GetUser", area, this::userOrRoot, this::getUser);
          case GROUP -> new IamOperation("GetGroup", area, about, this::getGroup);
          case ROLE -> new IamOperation("GetRole", area, about, this::getRole);
        });
    table.add(new IamOperation("Delete" + word, area, about, call -> delete(kind, call)));
    table.add(
        new IamOperation(
            "List" + word + "s", area, call -> Target.ACCOUNT, call -> list(kind, call)));
    if (kind != Kind.ROLE) {
      table.add(
          new IamOperation(
              "Update" + word,
              area,
              about,
              (call, old) -> newName(kind, call),
              call -> rename(kind, call)));
    }
    if (kind != Kind.GROUP) {
      TagOperations.add(
          table,
          word,
          area,
          about,
          (call, change) -> changeTags(kind, call, change),
          call -> of.identity(kind, call).value().tags());
    }
  }

  private static String createdName(Kind kind, IamParameters parameters) {
    return parameters.name(IamEnvironment.parameter(kind), IamEnvironment.nameCharsMax(kind));
  }

  /** The identity that a call would create. */
  private static Target created(Kind kind, IamCall call) {
    var parameters = call.parameters();
    var resource = kind.resource() + parameters.path("Path") + createdName(kind, parameters);
    var target = Target.of(IamEnvironment.arn(call, resource), Map.of());
    return kind == Kind.GROUP
        ? target
        : target
            .withBoundary(parameters.optionalArn("PermissionsBoundary"))
            .tagged(Tags.given(parameters));
  }

  private Outcome create(Kind kind, IamCall call) {
    var parameters = call.parameters();
    var name = createdName(kind, parameters);
    var path = parameters.path("Path");
    if (of.directory().identity(kind, call.account(), name).isPresent()) {
      throw exists(kind, name);
    }
    if (of.directory().count(kind, call.account()) >= IDENTITIES_MAX) {
      throw IamEnvironment.quota(kind.word() + "sPerAccount", IDENTITIES_MAX);
    }
    var target = created(kind, call);
    var boundary = target.boundary().orElse(null);
    var writes = new ArrayList<Write>();
    if (boundary != null) {
      var policy = of.policy(call, boundary);
      if (policy.version() > 0) {
        writes.add(of.directory().policyTable().change(policy, policy.value()));
      }
    }
    var identity =
        new Identity(
            kind,
            call.account(),
            name,
            path,
            of.newId(kind.idPrefix(), 21),
            of.now(),
            Grants.NONE.withBoundary(boundary),
            target.newTags(),
            List.of(),
            List.of(),
            kind == Kind.ROLE ? RoleOperations.settings(of, parameters) : null);
    writes.add(of.directory().identityTable().creation(identity));
    return new Outcome(writes, new Fields().with(kind.word(), of.descriptions().full(identity)));
  }

  private static IamException exists(Kind kind, String name) {
    return new IamException(
        Code.EntityAlreadyExists, kind.word() + " with name " + name + " already exists.");
  }

  /** Whether the root user asks about itself. */
  private static boolean isAboutRoot(IamCall call) {
    return call.caller().type() == Principal.Type.ROOT
        && !call.parameters().has(IamEnvironment.parameter(Kind.USER));
  }

  private Target userOrRoot(IamCall call) {
    return isAboutRoot(call)
        ? Target.of(call.caller().arn(), Map.of())
        : of.aboutUserOrCaller().of(call);
  }

  private Outcome getUser(IamCall call) {
    var shown =
        isAboutRoot(call)
            ? new Fields()
                .with("Path", "/")
                .with("UserId", call.account())
                .with("Arn", call.caller().arn())
                .time("CreateDate", 0)
            : of.descriptions().full(of.userOrCaller(call).value());
    return Outcome.answer(new Fields().with("User", shown));
  }

  private Outcome getRole(IamCall call) {
    var shown = of.descriptions().full(of.identity(Kind.ROLE, call).value());
    return Outcome.answer(new Fields().with("Role", shown.with("RoleLastUsed", new Fields())));
  }

  private Outcome getGroup(IamCall call) {
    var group = of.identity(Kind.GROUP, call).value();
    var answer = new Fields().with("Group", of.descriptions().brief(group));
    var members =
        Pages.Part.of(
            "Users",
            after -> of.directory().members(group, after),
            Identity::name,
            of.descriptions()::brief);
    return Outcome.answer(Pages.add(answer, call.parameters(), List.of(members)));
  }

  private Outcome list(Kind kind, IamCall call) {
    var prefix = call.parameters().pathPrefix();
    var found =
        Pages.Part.of(
                kind.word() + "s",
                after -> of.directory().identities(kind, call.account(), after),
                Identity::name,
                of.descriptions()::brief)
            .only(identity -> identity.path().startsWith(prefix));
    return Outcome.answer(Pages.add(new Fields(), call.parameters(), List.of(found)));
  }

  private Outcome delete(Kind kind, IamCall call) {
    var stored = of.identity(kind, call);
    var identity = stored.value();
    var write = of.directory().identityTable().removal(stored);
    if (!identity.accessKeys().isEmpty()) {
      throw conflict("must delete access keys first.");
    }
    if (!identity.grants().attached().isEmpty()) {
      throw conflict("must detach all policies first.");
    }
    if (!identity.grants().inline().isEmpty()) {
      throw conflict("must delete policies first.");
    }
    if (!identity.groups().isEmpty()
        || kind == Kind.GROUP && of.directory().members(identity, "").findAny().isPresent()) {
      throw conflict("must remove users from group first.");
    }
    var deletion = Outcome.write(write);
    return kind == Kind.GROUP
        ? deletion
        : deletion.and(of.directory().history().deletion(identity));
  }

  private static IamException conflict(String reason) {
    return new IamException(Code.DeleteConflict, "Cannot delete entity, " + reason);
  }

  private static Identity renamed(Identity was, IamParameters parameters) {
    var kind = was.kind();
    var name =
        parameters
            .optionalName("New" + kind.word() + "Name", IamEnvironment.nameCharsMax(kind))
            .orElse(was.name());
    return was.renamed(name, parameters.has("NewPath") ? parameters.path("NewPath") : was.path());
  }

  /** Whoever renames an identity needs the permission under its new name and path, too. */
  private List<Permission> newName(Kind kind, IamCall call) {
    var now = renamed(of.identity(kind, call).value(), call.parameters());
    return List.of(new Permission("Update" + kind.word(), Target.of(now)));
  }

  /** Gives a user or group another name or path; the ID stays. */
  private Outcome rename(Kind kind, IamCall call) {
    var stored = of.identity(kind, call);
    var was = stored.value();
    var now = renamed(was, call.parameters());
    var name = now.name();
    var table = of.directory().identityTable();
    List<Write> history =
        kind == Kind.USER ? of.directory().history().renaming(was, now) : List.of();
    if (name.equalsIgnoreCase(was.name())) {
      return Outcome.write(table.change(stored, now)).and(history);
    }
    if (of.directory().identity(kind, call.account(), name).isPresent()) {
      throw exists(kind, name);
    }
    var writes = new ArrayList<Write>(List.of(table.removal(stored), table.creation(now)));
    for (var id : was.accessKeys()) {
      var key = of.directory().accessKey(id).orElseThrow();
      writes.add(of.directory().keyTable().change(key, key.value().of(name)));
    }
    if (kind == Kind.GROUP) {
      renameInMembers(was, name, writes);
    }
    return new Outcome(writes, new Fields()).and(history);
  }

  private void renameInMembers(Identity group, String name, List<Write> writes) {
    var members = of.directory().members(group, "").limit(RENAMED_MAX + 1).toList();
    if (members.size() > RENAMED_MAX) {
      throw new IamException(
          Code.LimitExceeded,
          "A group with more than " + RENAMED_MAX + " users cannot be renamed.");
    }
    for (var member : members) {
      var stored = of.identity(Kind.USER, member.account(), member.name());
      var groups = without(stored.value().groups(), group.name());
      groups.add(name);
      writes.add(of.directory().identityTable().change(stored, stored.value().withGroups(groups)));
    }
  }

  private static List<String> without(List<String> names, String removed) {
    var left = new ArrayList<>(names);
    left.removeIf(removed::equalsIgnoreCase);
    return left;
  }

  private Outcome changeTags(Kind kind, IamCall call, TagOperations.Change change) {
    var stored = of.identity(kind, call);
    var tags = change.of(stored.value().tags(), call.parameters());
    return Outcome.write(
        of.directory().identityTable().change(stored, stored.value().withTags(tags)));
  }

  private void addGroupMembers(List<IamOperation> table) {
    var group = of.about(Kind.GROUP);
    table.add(
        new IamOperation("AddUserToGroup", Area.GROUPS, group, call -> putMember(call, true)));
    table.add(
        new IamOperation(
            "RemoveUserFromGroup", Area.GROUPS, group, call -> putMember(call, false)));
    table.add(
        new IamOperation(
            "ListGroupsForUser", Area.GROUPS, of.about(Kind.USER), this::groupsOfUser));
  }

  private Outcome putMember(IamCall call, boolean member) {
    var group = of.identity(Kind.GROUP, call);
    var user = of.identity(Kind.USER, call);
    var groups = without(user.value().groups(), group.value().name());
    if (member) {
      groups.add(group.value().name());
      groups.sort(String.CASE_INSENSITIVE_ORDER);
      if (groups.size() > GROUPS_MAX) {
        throw IamEnvironment.quota("GroupsPerUser", GROUPS_MAX);
      }
    }
    var table = of.directory().identityTable();
    var change = table.change(user, user.value().withGroups(groups));
    return Outcome.write(change, table.change(group, group.value()));
  }

  private Outcome groupsOfUser(IamCall call) {
    var groups =
        of.identity(Kind.USER, call).value().groups().stream()
            .flatMap(name -> of.directory().identity(Kind.GROUP, call.account(), name).stream())
            .map(stored -> stored.value())
            .toList();
    return Outcome.answer(
        Pages.add(
            new Fields(),
            "Groups",
            call.parameters(),
            groups,
            Identity::name,
            of.descriptions()::brief));
  }
}
