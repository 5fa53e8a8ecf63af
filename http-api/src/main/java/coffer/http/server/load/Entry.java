package coffer.http.server.load;

import java.util.concurrent.CompletableFuture;

/**
 * A request in a lane, waiting or in progress.
 *
 * @param bytes the memory that it holds once it is admitted
 * @param number rises with each entry of the lane
 * @param admitted fails with SlowDown
 */
record Entry(
    Applicant applicant, long bytes, Share share, long number, CompletableFuture<Void> admitted) {

  /**
   * The place in the queue of its share. A retry ranks as if its earlier attempts had waited all
   * the time. At the end of the queue it could lose each time, until its client gives up.
   */
  long rank() {
    return applicant.arrivedAt() - applicant.retries() * Lane.WAIT_NANOS_MAX;
  }
}
