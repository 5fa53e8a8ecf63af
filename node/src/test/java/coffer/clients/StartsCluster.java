package coffer.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An integration test that starts a cluster. Beside it run at most two tests of single servers, and
 * never a second cluster: elections need most of two cores. It is a slow test.
 */
@ExtendWith(ClusterTurn.class)
@Tag("cluster")
@Tag("slow")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface StartsCluster {}
