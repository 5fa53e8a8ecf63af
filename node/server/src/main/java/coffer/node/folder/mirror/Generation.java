package coffer.node.folder.mirror;

import coffer.kms.rootkey.KeySplit;
import coffer.kms.rootkey.RootKey;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The shares of one split of the root key that are at hand. Pure, but for random numbers.
 *
 * @param shares at least one, and no two with the same number
 */
@NullMarked
record Generation(List<KeyShare> shares) {
  Generation {
    shares = List.copyOf(shares);
  }

  static Generation split(String store, RootKey key, int threshold, int count) {
    long id = new SecureRandom().nextLong();
    var values = KeySplit.split(key, threshold, count);
    return new Generation(
        IntStream.range(0, count)
            .mapToObj(
                at ->
                    new KeyShare(
                        store, key.fingerprint(), id, threshold, count, at + 1, values.get(at)))
            .toList());
  }

  /** Sorts shares into their generations, first the one that has most to spare. */
  static List<Generation> among(Collection<KeyShareFile> files) {
    return files.stream()
        .flatMap(file -> file.shares().stream())
        .collect(
            Collectors.groupingBy(
                KeyShare::generation,
                Collectors.toMap(KeyShare::number, share -> share, (one, _) -> one, TreeMap::new)))
        .values()
        .stream()
        .map(byNumber -> new Generation(List.copyOf(byNumber.values())))
        .sorted(Comparator.comparingInt(each -> each.threshold() - each.shares.size()))
        .toList();
  }

  long id() {
    return shares.getFirst().generation();
  }

  int threshold() {
    return shares.getFirst().threshold();
  }

  /**
   * The key, if the shares give one that passes the test. Each share is left out of some attempt if
   * there are more than enough, so one that is wrong in spite of its checksum does no harm.
   */
  Optional<RootKey> key(Predicate<RootKey> isRight) {
    for (int from = 0; from < shares.size() && shares.size() >= threshold(); from++) {
      var key = joined(from);
      if (isRight.test(key)) {
        return Optional.of(key);
      }
      key.close();
    }
    return Optional.empty();
  }

  boolean gives(RootKey key) {
    var found = key(candidate -> candidate.recognition().equals(key.recognition()));
    found.ifPresent(RootKey::close);
    return found.isPresent();
  }

  /** Whether all shares of the split are here, and each of them is right. */
  boolean isWhole(RootKey key) {
    return shares.size() == shares.getFirst().count()
        && IntStream.range(0, shares.size())
            .allMatch(
                from -> {
                  try (var joined = joined(from)) {
                    return joined.recognition().equals(key.recognition());
                  }
                });
  }

  private RootKey joined(int from) {
    var chosen = new HashMap<Integer, byte[]>();
    for (int at = from; at < from + threshold(); at++) {
      var share = shares.get(at % shares.size());
      chosen.put(share.number(), share.value());
    }
    return KeySplit.join(chosen);
  }
}
