package coffer.leniency;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A test of leniencies, which runs once with each {@link Strictness} as its parameter. It sends the
 * same request both times, and asserts the result of that mode.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@EnumSource(Strictness.class)
public @interface BothModes {
  Leniency[] value();
}
