package coffer.simulation.jvm;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a static method that runs when others return. {@link Patch} has the conventions. */
@Retention(RetentionPolicy.RUNTIME)
public @interface After {
  String[] value();
}
