package coffer.lab;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_PROTECTED;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The public classes in a folder of class files, with the members that a program can use. As text,
 * each class is a line, followed by an indented line for each member.
 */
record PublicApi(Map<String, Set<String>> classes) {
  private static final String ABSTRACT = "abstract ";

  /**
   * Prints the API of a release, to record it.
   *
   * @param arguments a folder of class files, and optionally a pattern for the names of the classes
   */
  public static void main(String[] arguments) throws IOException {
    of(Path.of(arguments[0]), name -> arguments.length < 2 || name.matches(arguments[1]))
        .classes
        .forEach(
            (name, members) -> {
              System.out.println(name);
              members.forEach(member -> System.out.println(" " + member));
            });
  }

  /** Reads the classes with those names, which have the form {@code coffer/lab/Lab$Credentials}. */
  static PublicApi of(Path folder, Predicate<String> names) throws IOException {
    var classes = new TreeMap<String, Set<String>>();
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        var name = folder.relativize(file).toString().replaceFirst("\\.class$", "");
        if (names.test(name) && isPublic(folder, name) && isPublic(folder, name.split("\\$")[0])) {
          classes.put(name, members(folder, name));
        }
      }
    }
    return new PublicApi(classes);
  }

  private static boolean isPublic(Path folder, String name) throws IOException {
    return (ClassFile.of().parse(folder.resolve(name + ".class")).flags().flagsMask() & ACC_PUBLIC)
        != 0;
  }

  /** Includes what the class inherits from superclasses in the folder. */
  static Set<String> members(Path folder, String name) throws IOException {
    var type = ClassFile.of().parse(folder.resolve(name + ".class"));
    var members = new TreeSet<String>();
    var parent = type.superclass().orElseThrow().asInternalName();
    if (Files.exists(folder.resolve(parent + ".class"))) {
      members.addAll(members(folder, parent));
      members.removeIf(member -> member.startsWith("<init>") || member.startsWith(ABSTRACT));
    }
    type.fields().forEach(one -> add(members, one.flags(), one.fieldName(), one.fieldType()));
    type.methods().forEach(one -> add(members, one));
    return members;
  }

  /** An element of an annotation that has a default is no duty of the programs that use it. */
  private static void add(Set<String> members, MethodModel method) {
    if (method.findAttribute(Attributes.annotationDefault()).isPresent()) {
      members.add(method.methodName().stringValue() + " " + method.methodType().stringValue());
    } else {
      add(members, method.flags(), method.methodName(), method.methodType());
    }
  }

  /** Bridge methods count, since programs compiled for an earlier release link to them. */
  private static void add(Set<String> members, AccessFlags access, Utf8Entry name, Utf8Entry type) {
    int flags = access.flagsMask();
    if ((flags & (ACC_PUBLIC | ACC_PROTECTED)) != 0) {
      var kind =
          (flags & ACC_STATIC) != 0 ? "static " : (flags & ACC_ABSTRACT) != 0 ? ABSTRACT : "";
      members.add(kind + name.stringValue() + " " + type.stringValue());
    }
  }

  static PublicApi parse(String text) {
    var classes = new TreeMap<String, Set<String>>();
    var members = new TreeSet<String>();
    for (var line : text.lines().toList()) {
      if (line.startsWith(" ")) {
        members.add(line.strip());
      } else {
        members = new TreeSet<>();
        classes.put(line, members);
      }
    }
    return new PublicApi(classes);
  }

  /**
   * Returns what keeps a program that was written against this API from working with a later one.
   */
  List<String> breaksIn(PublicApi later) {
    var breaks = new ArrayList<String>();
    classes.forEach(
        (name, members) -> {
          var now = later.classes.get(name);
          if (now == null) {
            breaks.add(name + " is gone");
            return;
          }
          members.stream()
              .filter(
                  member -> !now.contains(member) && !now.contains(member.replace(ABSTRACT, "")))
              .forEach(member -> breaks.add(name + " lacks " + member));
          now.stream()
              .filter(member -> member.startsWith(ABSTRACT) && !members.contains(member))
              .forEach(member -> breaks.add(name + " has the new " + member));
        });
    return breaks;
  }
}
