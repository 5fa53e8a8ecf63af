package coffer.simulation.jvm;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a static method that runs in place of others. {@link Patch} has the conventions. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Replace {
  String[] value();
}
