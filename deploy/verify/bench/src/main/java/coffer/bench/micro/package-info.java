/** JMH microbenchmarks. */
@NullMarked
package coffer.bench.micro;

import org.jspecify.annotations.NullMarked;
