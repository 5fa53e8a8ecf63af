package coffer.node.importer.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Translated statements of identity policies, which can be joined and cut into documents. */
public final class Statements {
  public static final Statements NONE = new Statements(List.of());

  /** MinIO asks for no permission to use a KMS key through S3. */
  public static final Statements SSE_KMS =
      new Statements(
          List.of(
              new Statement(
                  true,
                  List.of("kms:Decrypt", "kms:GenerateDataKey"),
                  false,
                  List.of("*"),
                  List.of(
                      new Condition(
                          "StringLike", "kms:ViaService", List.of("s3.*.amazonaws.com"))))));

  private static final String VARIABLE = "${" + Condition.USER_NAME + "}";
  private static final int FRAME_CHARS = PolicyJson.document(List.of()).length();

  private final List<Statement> all;

  Statements(List<Statement> all) {
    this.all = List.copyOf(all);
  }

  public Statements and(Statements others) {
    return new Statements(Stream.concat(all.stream(), others.all.stream()).toList());
  }

  /** Whether the meaning depends on the name of the user. */
  public boolean useUserName() {
    return testUserName() || !all.equals(forUser("").all);
  }

  /** Whether the name of the user is a condition key, which {@link #forUser} cannot replace. */
  public boolean testUserName() {
    return all.stream()
        .flatMap(one -> one.conditions().stream())
        .anyMatch(one -> one.key().equalsIgnoreCase(Condition.USER_NAME));
  }

  /** The statements with a name in the place of {@code ${aws:username}}. */
  public Statements forUser(String name) {
    var literal = name.replaceAll("[*?$]", "\\${$0}");
    return new Statements(all.stream().map(one -> replaced(one, literal)).toList());
  }

  private static Statement replaced(Statement statement, String name) {
    var conditions =
        statement.conditions().stream()
            .map(one -> new Condition(one.operator(), one.key(), replaced(one.values(), name)));
    return statement
        .withResources(replaced(statement.resources(), name))
        .withConditions(conditions.toList());
  }

  private static List<String> replaced(List<String> texts, String name) {
    return texts.stream().map(text -> text.replace(VARIABLE, name)).toList();
  }

  /**
   * Documents that together mean the statements; none if there are none.
   *
   * @return empty if a statement is too long and cannot be cut
   */
  public Optional<List<String>> documents(int charsMax) {
    var documents = new ArrayList<String>();
    var open = new ArrayList<Statement>();
    int chars = FRAME_CHARS;
    for (var one : merged().flatMap(whole -> cut(whole, charsMax - FRAME_CHARS)).toList()) {
      int more = length(one);
      if (FRAME_CHARS + more > charsMax) {
        return Optional.empty();
      }
      if (chars + more > charsMax) {
        documents.add(document(open));
        open.clear();
        chars = FRAME_CHARS;
      }
      open.add(one);
      chars += more;
    }
    if (!open.isEmpty()) {
      documents.add(document(open));
    }
    return Optional.of(documents);
  }

  private static String document(List<Statement> statements) {
    return PolicyJson.document(statements.stream().map(Statement::json).toList());
  }

  private static int length(Statement statement) {
    return statement.json().toString().length() + 1;
  }

  /** Joins statements that differ only in {@code Resource}; denials come first. */
  private Stream<Statement> merged() {
    var resources = new LinkedHashMap<Statement, TreeSet<String>>();
    for (var one : all) {
      var common = one.notResources() ? one : one.withResources(List.of());
      resources.computeIfAbsent(common, first -> new TreeSet<>()).addAll(one.resources());
    }
    return resources.entrySet().stream()
        .map(one -> one.getKey().withResources(List.copyOf(one.getValue())))
        .sorted(Comparator.comparing(Statement::allow));
  }

  private static Stream<Statement> cut(Statement statement, int charsMax) {
    var resources = statement.resources();
    if (length(statement) <= charsMax || statement.notResources() || resources.size() == 1) {
      return Stream.of(statement);
    }
    int half = resources.size() / 2;
    return Stream.of(resources.subList(0, half), resources.subList(half, resources.size()))
        .flatMap(part -> cut(statement.withResources(part), charsMax));
  }
}
