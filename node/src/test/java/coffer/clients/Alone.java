package coffer.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An integration test that runs after the others, which run side by side, in one JVM with those of
 * its kind: because it limits the time of an answer, or shares the {@link ZoneOfThree}.
 */
@ExtendWith(ClusterTurn.class)
@Tag("alone")
@Tag("slow")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface Alone {}
