package coffer.lab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class a running lab: a parameter of type {@link coffer.lab.Lab} has its endpoints
 * and credentials, and injects faults. After each test all faults end.
 *
 * <pre>{@code
 * @CofferLab
 * final class OrdersTest {
 *   @Test
 *   void ordersSurviveTheLossOfAZone(Lab lab) throws IOException {
 *     var orders = new Orders(lab.endpoint(), lab.credentials());
 *     lab.inject("zone-down zone1-az1");
 *     orders.place("book");
 *   }
 * }
 * }</pre>
 *
 * <p>All classes with the same attributes share one lab, which ends with the test run. Coffer is
 * found by the system property {@code coffer.installation} or the variable {@code COFFER_HOME}: the
 * folder of an unpacked archive, or a built checkout.
 *
 * <p>It works with Java 17 and later, and with JUnit 5 and 6. A {@code @Nested} class without this
 * annotation has the lab of the class around it.
 */
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(LabExtension.class)
public @interface CofferLab {
  /** The number of zones. It is ignored if {@link #zoneIds} names them. */
  int zones() default 3;

  /** The number of nodes in each zone. */
  int nodes() default 1;

  /** The number of drives in each node, with its data folder. */
  int drives() default 1;

  /** Whether the nodes run in strict mode, in which they refuse what AWS refuses. */
  boolean strict() default false;

  /** The region. By default it is that of the configuration, or else {@code us-east-1}. */
  String region() default "";

  /** The IDs of the zones, such as {@code use1-az4}, which are part of directory buckets' names. */
  String[] zoneIds() default {};

  /** The path of the nodes' configuration file, which can declare buckets, keys and queues. */
  String config() default "";

  /** Whether each test begins with a {@linkplain coffer.lab.Lab#reset reset}. */
  boolean reset() default false;
}
