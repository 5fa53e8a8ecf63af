package coffer.node.storage.catalogue;

import coffer.node.peer.partition.Digest;

/** The digest and length of some entries, or the difference of two such sums. */
record Sum(Digest digest, long storedBytes) {
  static final Sum ZERO = new Sum(Digest.EMPTY, 0);

  static Sum of(Entry entry) {
    return new Sum(entry.held().digest(), entry.storedBytes());
  }

  Sum plus(Sum other) {
    return new Sum(digest.plus(other.digest), storedBytes + other.storedBytes);
  }

  Sum negated() {
    return new Sum(Digest.EMPTY.minus(digest), -storedBytes);
  }
}
