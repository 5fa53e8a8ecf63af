package coffer.admin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The declaration of an operation of the admin API, which server and client share.
 *
 * @param path below {@link #PREFIX}
 * @param name also that of its IAM action and its audit records, for example {@code GetStatus}
 * @param input a record. A GET has its components in the query, a POST in a JSON object. Those that
 *     are not primitive, a list or {@code @Nullable} are required
 * @param output of the answer, or of each line of a stream
 * @param secrets the names of the members of the input that stay out of the audit log
 */
public record AdminRoute<I, O>(
    String method,
    String path,
    String name,
    Class<I> input,
    Class<O> output,
    Set<Trait> traits,
    Set<String> secrets) {

  /** The beginning of all paths. */
  public static final String PREFIX = "/-/admin/v1/";

  /** The service in signatures, and the prefix of the actions. */
  public static final String SERVICE = "coffer";

  /** The parameter of the query that names the node which is to answer. */
  public static final String NODE = "node";

  /** What sets an operation apart. */
  public enum Trait {
    READ_ONLY,
    /** It answers with lines of JSON. */
    STREAM,
    /** It is served only on the node's own socket. */
    LOCAL_ONLY,
    /** It needs a signature, but no permission. */
    UNRESTRICTED
  }

  /** The input or output of an operation that has none. */
  public record None() {}

  /** The only value of {@link None}. */
  public static final None NONE = new None();

  /** Declares an operation that only reads. Its input has no lists and no nested records. */
  public static <I, O> AdminRoute<I, O> get(
      String path, String name, Class<I> input, Class<O> output) {
    return new AdminRoute<>("GET", path, name, input, output, Set.of(Trait.READ_ONLY), Set.of());
  }

  /** Declares an operation that changes something, unless it is made {@link #readOnly}. */
  public static <I, O> AdminRoute<I, O> post(
      String path, String name, Class<I> input, Class<O> output) {
    return new AdminRoute<>("POST", path, name, input, output, Set.of(), Set.of());
  }

  public AdminRoute<I, O> readOnly() {
    return with(Trait.READ_ONLY);
  }

  public AdminRoute<I, O> stream() {
    return with(Trait.STREAM);
  }

  public AdminRoute<I, O> localOnly() {
    return with(Trait.LOCAL_ONLY);
  }

  /** The same, with these members of the input, at any depth, left out of audit records. */
  public AdminRoute<I, O> secret(String... members) {
    return new AdminRoute<>(
        method, path, name, input, output, traits, Set.copyOf(List.of(members)));
  }

  AdminRoute<I, O> with(Trait trait) {
    var more = new HashSet<>(traits);
    more.add(trait);
    return new AdminRoute<>(method, path, name, input, output, Set.copyOf(more), secrets);
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** The IAM action, for example {@code coffer:GetStatus}. */
  public String action() {
    return SERVICE + ":" + name;
  }
}
