package coffer.audit;

import coffer.audit.AuditSurvey.Offer;
import coffer.audit.HeldLog.LogFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * One round of bringing a shelf's copies up to date. Blocks.
 *
 * @param holders those that were asked for the survey, by name
 */
public record AuditCopier(
    AuditShelf shelf, Map<String, ? extends AuditHolder> holders, AuditSurvey survey) {
  /** The end of a line, whose code depends on all records before it. */
  private static final int OVERLAP_BYTES = 64;

  /**
   * Copies what is new in the chosen logs. A holder that stops answering is left for the next
   * round.
   *
   * @param name the shelf's own among the holders
   * @throws IOException when the shelf cannot be written
   */
  public void copy(String name, Predicate<Offer> chosen) throws IOException {
    for (var offer : survey.best()) {
      if (!offer.holder().equals(name) && isReadable(offer) && chosen.test(offer)) {
        copy(offer);
      }
    }
  }

  /**
   * Notes which logs there are and which have ended, and deletes what has no room. The survey must
   * be one of all holders.
   */
  public void review(String name, Instant now) throws IOException {
    for (var offer : survey.best()) {
      var log = offer.log();
      if (isReadable(offer) && !(log.original() && offer.holder().equals(name))) {
        // The original may be with a holder that is silent.
        long unnoted = survey.silent().isEmpty() ? now.getEpochSecond() : 0;
        long ended = log.original() ? 0 : survey.ended(log.id()).orElse(unnoted);
        await(
            shelf.change(
                copies -> {
                  copies.add(log.id());
                  copies.noteEnd(log.id(), ended);
                  return true;
                }));
      }
    }
    await(shelf.prune());
  }

  private static boolean isReadable(Offer offer) {
    return !offer.log().equals(HeldLog.ofEarlierRelease(offer.holder()));
  }

  private void copy(Offer offer) throws IOException {
    var lengths = await(shelf.change(copies -> copies.prepare(offer.log())));
    for (var file : offer.log().files()) {
      long length = lengths.getOrDefault(file.number(), file.bytes());
      if (length < file.bytes() && !copy(offer, file, length)) {
        return;
      }
    }
  }

  /** Returns false if the holder did not answer. */
  private boolean copy(Offer offer, LogFile file, long length) throws IOException {
    var holder = Objects.requireNonNull(holders.get(offer.holder()));
    var id = offer.log().id();
    long at = Math.max(0, length - OVERLAP_BYTES);
    boolean fromStart = at == 0;
    while (at < file.bytes()) {
      long offset = at;
      int wanted = (int) Math.min(file.bytes() - at, AuditHolder.READ_BYTES_MAX);
      var bytes = await(holder.read(id, file.number(), at, wanted).exceptionally(_ -> new byte[0]));
      if (bytes.length != wanted) {
        return false;
      }
      // Only a comparison from the start finds the first record that differs.
      boolean overrule = fromStart && offer.log().original();
      if (await(shelf.change(copies -> copies.write(id, file.number(), offset, bytes, overrule)))) {
        at += wanted;
      } else if (fromStart || !offer.log().original()) {
        break;
      } else {
        at = 0;
        fromStart = true;
      }
    }
    return true;
  }

  private static <T> T await(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().get();
    } catch (ExecutionException failed) {
      throw new IOException("cannot copy an audit log: " + Reason.of(failed), failed);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is stopping");
    }
  }
}
