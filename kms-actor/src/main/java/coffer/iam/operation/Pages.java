package coffer.iam.operation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pagination of the IAM API: {@code MaxItems} and {@code Marker}. A marker names the last item
 * of the page before, so that items which are created or deleted meanwhile do not shift the pages.
 * As on AWS, a page may end early: here when it has cost much or has become long.
 */
final class Pages {
  private static final int ITEMS_DEFAULT = 100;
  private static final int ITEMS_MAX = 1000;

  /** AWS's quota of users, so that a filtered list that AWS could have fits on one page. */
  static final int EXAMINED_MAX = 5000;

  /** The page ends with the item that reaches this length. */
  static final int CHARS_MAX = 1 << 20;

  private final int itemsMax;
  private final BooleanSupplier spent;
  private final Map<String, List<Object>> lists = new LinkedHashMap<>();
  private String last;
  private int items;
  private int examined;
  private long characters;

  /**
   * Items of one type that follow each other in an answer.
   *
   * @param list the name of the list that they are in
   * @param prefix of their names in markers; the parts of an answer are sorted by it
   * @param after lazily finds the items after a name in lower case, sorted by that; all after ""
   * @param name the unique name of an item
   */
  record Part<T>(
      String list,
      String prefix,
      Function<String, Stream<T>> after,
      Function<T, String> name,
      Predicate<T> wanted,
      Function<T, ?> shown) {

    /** The only part of an answer, with all its items. */
    static <T> Part<T> of(
        String list,
        Function<String, Stream<T>> after,
        Function<T, String> name,
        Function<T, ?> shown) {
      return new Part<>(list, "", after, name, _ -> true, shown);
    }

    Part<T> only(Predicate<T> test) {
      return new Part<>(list, prefix, after, name, test, shown);
    }

    Part<T> at(String place) {
      return new Part<>(list, place, after, name, wanted, shown);
    }

    /** The same list without items. */
    Part<T> emptyUnless(boolean asked) {
      return asked ? this : new Part<>(list, prefix, _ -> Stream.empty(), name, wanted, shown);
    }
  }

  private Pages(IamParameters parameters, BooleanSupplier spent) {
    this.itemsMax = parameters.number("MaxItems", ITEMS_DEFAULT, 1, ITEMS_MAX);
    this.last = parameters.optional("Marker").map(Pages::decoded).orElse("");
    this.spent = spent;
  }

  /**
   * Adds one page of a short list to an answer.
   *
   * @param items sorted by name regardless of case
   * @param name the unique name of an item
   */
  static <T> Fields add(
      Fields answer,
      String list,
      IamParameters parameters,
      List<T> items,
      Function<T, String> name,
      Function<T, ?> shown) {
    return add(answer, parameters, List.of(Part.of(list, after(items, name), name, shown)));
  }

  /** Finds the rest of a short list that is sorted by name regardless of case. */
  static <T> Function<String, Stream<T>> after(List<T> items, Function<T, String> name) {
    return last -> items.stream().filter(item -> key(item, name).compareTo(last) > 0);
  }

  /** Adds one page that runs through several parts to an answer. */
  static Fields add(Fields answer, IamParameters parameters, List<? extends Part<?>> parts) {
    return add(answer, parameters, parts, () -> false);
  }

  /**
   * @param spent whether the items so far have cost enough for one page
   */
  static Fields add(
      Fields answer,
      IamParameters parameters,
      List<? extends Part<?>> parts,
      BooleanSupplier spent) {
    var page = new Pages(parameters, spent);
    boolean whole = true;
    for (Part<?> part : parts) {
      var list = page.lists.computeIfAbsent(part.list(), _ -> new ArrayList<>());
      whole = whole && page.takesAll(part, list);
    }
    page.lists.forEach(answer::with);
    return answer.with("IsTruncated", !whole).with("Marker", whole ? null : encoded(page.last));
  }

  private <T> boolean takesAll(Part<T> part, List<Object> list) {
    boolean begun = last.startsWith(part.prefix());
    if (!begun && last.compareTo(part.prefix()) > 0) {
      return true;
    }
    var rest = part.after().apply(begun ? last.substring(part.prefix().length()) : "").iterator();
    while (rest.hasNext()) {
      var item = rest.next();
      boolean wanted = part.wanted().test(item);
      if (++examined > EXAMINED_MAX || (wanted && isFull())) {
        return false;
      }
      if (wanted) {
        var shown = part.shown().apply(item);
        list.add(shown);
        items++;
        characters += Fields.characters(shown);
      }
      last = part.prefix() + key(item, part.name());
    }
    return true;
  }

  private boolean isFull() {
    return items == itemsMax || characters >= CHARS_MAX || spent.getAsBoolean();
  }

  private static <T> String key(T item, Function<T, String> name) {
    return name.apply(item).toLowerCase(Locale.ROOT);
  }

  private static String encoded(String key) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(key.getBytes(StandardCharsets.UTF_8));
  }

  private static String decoded(String marker) {
    try {
      return new String(Base64.getUrlDecoder().decode(marker), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notOurs) {
      throw IamParameters.violated("Marker", "Member must be a marker of an earlier answer");
    }
  }
}
