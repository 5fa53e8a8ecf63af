package coffer.clients;

import java.util.List;

/**
 * The kinds of store whose drives are stolen in {@link StolenDrivesIT} and lost in {@link
 * LostDrivesIT}.
 */
enum StoreShape {
  ONE_DRIVE(1, 1, Key.GENERATED),
  ONE_DRIVE_WITH_PASSPHRASE(1, 1, Key.PASSPHRASE),
  TWO_DRIVES(1, 2, Key.GENERATED),
  TWO_DRIVES_WITH_PASSPHRASE(1, 2, Key.PASSPHRASE),
  SIX_DRIVES(1, 6, Key.GENERATED),
  SIX_DRIVES_WITH_PASSPHRASE(1, 6, Key.PASSPHRASE),
  SIX_DRIVES_UPGRADED(1, 6, Key.OF_EARLIER_RELEASE),
  THREE_NODES(3, 1, Key.GENERATED),
  THREE_NODES_WITH_PASSPHRASE(3, 1, Key.PASSPHRASE),
  FOUR_NODES_UPGRADED(SavedRelease.NODES, 1, Key.OF_EARLIER_RELEASE);

  static final boolean LONG = Boolean.getBoolean("coffer.long");

  enum Key {
    GENERATED,
    PASSPHRASE,
    /** Release 0.5.0 generated it into the data folder. */
    OF_EARLIER_RELEASE
  }

  final int nodes;
  final int drivesOfNode;
  final Key key;

  StoreShape(int nodes, int drivesOfNode, Key key) {
    this.nodes = nodes;
    this.drivesOfNode = drivesOfNode;
    this.key = key;
  }

  /** All shapes with {@code -Dcoffer.long}, else these. */
  static List<StoreShape> allOr(StoreShape... some) {
    return List.of(LONG ? values() : some);
  }

  int drives() {
    return nodes * drivesOfNode;
  }

  boolean isUpgraded() {
    return key == Key.OF_EARLIER_RELEASE;
  }

  boolean hasShares() {
    return drivesOfNode > 1 && key != Key.PASSPHRASE;
  }

  /** Six drives have the code 4+2. All others keep whole copies. */
  int drivesOfLargeObject() {
    return drivesOfNode == 6 ? 4 : 1;
  }

  int toleratedDrives() {
    return drivesOfNode == 6 ? 2 : Math.min(1, drives() - 1);
  }
}
