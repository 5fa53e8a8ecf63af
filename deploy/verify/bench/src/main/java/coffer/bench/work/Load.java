package coffer.bench.work;

/**
 * The amount of work per case.
 *
 * @param seconds limit of the duration of a turn
 * @param warmupSeconds duration of the warm-up, which is not measured
 * @param operationsMax limit of operations per turn, over all connections; 0 for no limit
 * @param perSecond operations per second on all connections together, whether or not the server
 *     keeps up; 0 for as fast as possible
 * @param keys number of objects to read, reduced if they would not fit
 * @param objects number of objects to read, list and overwrite in a scale run; otherwise 0
 * @param spaceBytes space for the objects of a case
 * @param partBytes size of a part in multipart uploads
 * @param rangeBytes size of range reads
 * @param listKeys keys per page of a listing
 * @param errorsMax permitted number of failed operations per turn, which are counted separately
 */
public record Load(
    int seconds,
    int warmupSeconds,
    int operationsMax,
    double perSecond,
    int keys,
    int objects,
    long spaceBytes,
    int partBytes,
    long rangeBytes,
    int listKeys,
    int errorsMax) {

  /** Returns the number of objects to read. */
  int readable(long bytes) {
    return objects > 0 ? objects : keysThatFit(bytes, keys);
  }

  /** Returns the requested number of keys, reduced to the available space, but at least 1. */
  int keysThatFit(long bytes, long requested) {
    return (int) Math.clamp(spaceBytes / bytes, 1, requested);
  }

  /** Returns a load without a rate and without warm-up, for the given duration. */
  public Load unpaced(int otherSeconds) {
    return new Load(
        otherSeconds, 0, 0, 0, keys, 0, spaceBytes, partBytes, rangeBytes, listKeys, errorsMax);
  }

  /**
   * Returns a load for a fixed number of objects, regardless of their space; writes overwrite them.
   */
  public Load withObjects(int objects) {
    return new Load(
        seconds,
        warmupSeconds,
        operationsMax,
        perSecond,
        keys,
        objects,
        spaceBytes,
        partBytes,
        rangeBytes,
        listKeys,
        errorsMax);
  }
}
