package coffer.simulation.jvm;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a static method that runs before others. {@link Patch} has the conventions. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Before {
  String[] value();
}
