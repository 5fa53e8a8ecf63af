package coffer.node.cli.option;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a command, or all verbs of one, as running only on the machine that has the files. Its help
 * says so, and so does its refusal of {@code --url}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface LocalOnly {
  /** Returns the reason, as a clause such as "it handles the root key". */
  String value();
}
