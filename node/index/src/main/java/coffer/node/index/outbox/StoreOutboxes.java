package coffer.node.index.outbox;

import coffer.node.index.call.IndexCalls;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.event.Backlog;
import coffer.store.event.BoundedBacklog;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.OutboxCursor;
import coffer.store.event.Outboxes;
import coffer.store.event.Sequences;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outboxes of the whole store. An event stays in the group of its bucket, so an outbox may have
 * a part in the region's group and one in the group of objects. The region's leader delivers both,
 * so that a target has one sender, and reads the second by calls.
 */
public final class StoreOutboxes implements Outboxes, AutoCloseable {
  /** The {@link Sequences range} of the group of objects. */
  static final int OBJECTS_RANGE = 1;

  private final ReplicatedOutboxes region;
  private final Optional<ReplicatedOutboxes> held;
  private final CalledOutboxes objects;
  private final PolledFollowers polled;
  private final BooleanSupplier divided;
  private final BooleanSupplier listedAsHolder;

  /**
   * @param held this node's replica of the group of objects
   * @param divided whether that group exists; it must not block
   * @param listedAsHolder whether the replica is neither still filling nor on its way out
   */
  public StoreOutboxes(
      ReplicatedOutboxes region,
      Optional<ReplicatedOutboxes> held,
      IndexCalls calls,
      BooleanSupplier divided,
      BooleanSupplier listedAsHolder) {
    this.listedAsHolder = listedAsHolder;
    this.region = region;
    this.held = held;
    this.divided = divided;
    objects = new CalledOutboxes(calls, GroupDirectory.OBJECTS);
    polled = new PolledFollowers(objects);
  }

  @Override
  public boolean leads() {
    return region.leads();
  }

  private boolean isOfObjects(long sequence) {
    return Sequences.rangeOf(sequence) == OBJECTS_RANGE && divided.getAsBoolean();
  }

  @Override
  public CompletionStage<List<Entry>> read(String outbox, long after, int limit) {
    return isOfObjects(after)
        ? objects.read(outbox, after, limit)
        : region.read(outbox, after, limit);
  }

  @Override
  public CompletionStage<List<Entry>> read(String outbox, OutboxCursor after, int limit) {
    if (!divided.getAsBoolean()) {
      return region.read(outbox, after, limit);
    }
    return region
        .read(outbox, after.in(0), limit)
        .thenCombine(
            objects.readUnlessSilent(outbox, after.in(OBJECTS_RANGE), limit),
            (one, other) -> OutboxParts.merge(one, other, Math.min(limit, BATCH_MAX)));
  }

  @Override
  public CompletionStage<Void> remove(String outbox, List<Long> sequences) {
    var parts = sequences.stream().collect(Collectors.partitioningBy(this::isOfObjects));
    var ofObjects = parts.getOrDefault(true, List.of());
    var ofRegion = parts.getOrDefault(false, List.of());
    // The events of a key in the region's group are the earlier ones, and so go first.
    CompletionStage<Void> first =
        ofRegion.isEmpty()
            ? CompletableFuture.completedStage(null)
            : region.remove(outbox, ofRegion);
    return ofObjects.isEmpty()
        ? first
        : first.thenCompose(_ -> objects.writes().remove(outbox, ofObjects));
  }

  @Override
  public CompletionStage<Void> add(String outbox, Event event) {
    return region.add(outbox, event);
  }

  @Override
  public CompletionStage<Void> purge(String outbox) {
    if (!divided.getAsBoolean()) {
      return region.purge(outbox);
    }
    return objects
        .lastSequence()
        .thenCompose(last -> objects.writes().purge(outbox, last))
        .thenCompose(_ -> region.purge(outbox));
  }

  @Override
  public CompletionStage<Void> settle(String outbox, long dropped) {
    if (!divided.getAsBoolean()) {
      return region.settle(outbox, dropped);
    }
    // The region's part comes last, since settling it changes what the number means.
    return region
        .backlog(outbox)
        .thenCombine(objects.backlog(outbox), OutboxParts::countedDrops)
        .thenCompose(
            first ->
                objects
                    .writes()
                    .settle(outbox, dropped - first)
                    .thenCompose(_ -> region.settle(outbox, Math.min(dropped, first))));
  }

  @Override
  public CompletionStage<Backlog> backlog(String outbox) {
    return divided.getAsBoolean()
        ? region.backlog(outbox).thenCombine(objects.backlog(outbox), OutboxParts::sum)
        : region.backlog(outbox);
  }

  @Override
  public CompletionStage<List<Backlog>> backlogs() {
    if (!divided.getAsBoolean()) {
      return region.backlogs();
    }
    return region
        .backlogs()
        .thenCombine(
            objects.backlogs(),
            (one, other) -> OutboxParts.sums(Stream.concat(one.stream(), other.stream())));
  }

  @Override
  public Registration onAdded(Consumer<String> listener) {
    return inAll(replicas().map(each -> each.onAdded(listener)).toList());
  }

  @Override
  public Registration follow(String outbox, Consumer<Entry> listener) {
    return inAll(replicas().map(each -> each.follow(outbox, listener)).toList());
  }

  private static Registration inAll(List<Registration> registrations) {
    return () -> registrations.forEach(Registration::close);
  }

  /** As {@link #follow} for one group, also without its replica: the entries after this call. */
  public CompletionStage<BiFunction<String, Consumer<Entry>, Registration>> following(
      String group) {
    if (!group.equals(GroupDirectory.OBJECTS) || holdsObjects()) {
      return CompletableFuture.completedStage(this::follow);
    }
    return objects
        .lastSequence()
        .thenApply(last -> (outbox, listener) -> polled.follow(outbox, last, listener));
  }

  /** Whether anybody here follows a group without its replica, so that {@link #poll} is due. */
  public boolean hasPolledFollowers() {
    return !polled.isEmpty();
  }

  /** Gives those their next entries, and returns whether there were any. Blocks. */
  public boolean poll() {
    return polled.poll().toCompletableFuture().join();
  }

  /** As {@link ReplicatedOutboxes#trim}, in each group that this node leads. Blocks. */
  public void trim(Optional<Instant> trusted) {
    replicas().forEach(each -> each.trim(trusted));
  }

  /** Whether there may be any outbox, also one of listeners. Blocks. */
  public boolean exist() {
    return lacksObjects() || replicas().anyMatch(ReplicatedOutboxes::exist);
  }

  /** Asks for the backlogs of a group without a replica here, for {@link #bounded}. */
  public void look() {
    if (lacksObjects()) {
      objects.look();
    }
  }

  /**
   * The parts of the backlogs with their bounds, the region's first, as far as this node knows
   * them. Blocks, but waits for no other node.
   */
  public List<BoundedBacklog> bounded() {
    var ofObjects =
        holdsObjects() ? held.orElseThrow().bounded() : region.withBounds(objects.known());
    return Stream.concat(region.bounded().stream(), ofObjects.stream()).toList();
  }

  private boolean lacksObjects() {
    return divided.getAsBoolean() && !holdsObjects();
  }

  private boolean holdsObjects() {
    return held.isPresent() && listedAsHolder.getAsBoolean();
  }

  private Stream<ReplicatedOutboxes> replicas() {
    return Stream.concat(Stream.of(region), held.stream());
  }

  @Override
  public void close() {
    replicas().forEach(ReplicatedOutboxes::close);
  }
}
