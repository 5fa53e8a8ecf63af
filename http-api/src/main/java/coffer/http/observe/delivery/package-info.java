/**
 * The delivery of access logs to buckets. Begin with {@link
 * coffer.http.observe.delivery.LogDelivery} and {@link
 * coffer.http.observe.delivery.DeliveredObjects}.
 */
@NullMarked
package coffer.http.observe.delivery;

import org.jspecify.annotations.NullMarked;
