package coffer.lab;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_PROTECTED;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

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

/**
 * The public classes in a folder of class files, with the members that a program can use. As text,
 * each class is a line, followed by an indented line for each member.
 */
record PublicApi(Map<String, Set<String>> classes) {
  private static final String ABSTRACT = "abstract ";

  /** Prints the API in a folder of class files, to record that of a release. */
  public static void main(String[] folder) throws IOException {
    of(Path.of(folder[0]))
        .classes
        .forEach(
            (name, members) -> {
              System.out.println(name);
              members.forEach(member -> System.out.println(" " + member));
            });
  }

  static PublicApi of(Path folder) throws IOException {
    var classes = new TreeMap<String, Set<String>>();
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        var type = ClassFile.of().parse(file);
        if ((type.flags().flagsMask() & ACC_PUBLIC) != 0) {
          var members = new TreeSet<String>();
          type.fields().forEach(one -> add(members, one.flags(), one.fieldName(), one.fieldType()));
          type.methods().forEach(one -> add(members, one));
          classes.put(type.thisClass().asInternalName(), members);
        }
      }
    }
    classes.keySet().removeIf(name -> !classes.containsKey(name.split("\\$")[0]));
    return new PublicApi(classes);
  }

  /** An element of an annotation that has a default is no duty of the programs that use it. */
  private static void add(Set<String> members, MethodModel method) {
    if (method.findAttribute(Attributes.annotationDefault()).isPresent()) {
      members.add(method.methodName().stringValue() + " " + method.methodType().stringValue());
    } else {
      add(members, method.flags(), method.methodName(), method.methodType());
    }
  }

  private static void add(Set<String> members, AccessFlags access, Utf8Entry name, Utf8Entry type) {
    int flags = access.flagsMask();
    if ((flags & (ACC_PUBLIC | ACC_PROTECTED)) != 0 && (flags & ACC_SYNTHETIC) == 0) {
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
