package coffer.rig.event;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import coffer.rig.check.Finding;
import coffer.rig.history.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The checks of what one receiver got. Events are matched with calls by their request ids, and with
 * the versions that are stored at the end, which also covers calls whose outcome no client knows.
 */
final class EventChecks {
  private final String receiver;
  private final List<Write> writes;
  private final List<StoredVersion> stored;
  private final int duplicates;

  /** Each event once, in the order of first arrival. */
  private final List<Delivery> events;

  private final Map<String, List<Delivery>> byRequest;

  /**
   * @param stored the versions of the versioned bucket
   */
  EventChecks(
      String receiver, List<Write> writes, List<StoredVersion> stored, List<Delivery> deliveries) {
    this.receiver = receiver;
    this.writes = writes;
    this.stored = stored;
    this.events = deliveries.stream().distinct().toList();
    this.duplicates = deliveries.size() - events.size();
    this.byRequest = events.stream().collect(groupingBy(Delivery::requestId));
  }

  /** Checks that no event is missing, or differs from the answer to its call. */
  Finding complete() {
    var check = receiver + ": each acknowledged write has its event";
    var acknowledged = writes.stream().filter(Write::isAcknowledged).toList();
    if (acknowledged.isEmpty()) {
      return new Finding(check, Finding.Status.UNKNOWN, "no write was acknowledged", List.of());
    }
    var offences = new ArrayList<String>();
    for (var write : acknowledged) {
      if (eventsOf(write).stream().noneMatch(event -> tellsOf(event, write))) {
        offences.add(write + " has " + eventsOf(write));
      }
    }
    var announced = additions();
    stored.stream()
        .filter(version -> !announced.containsKey(version.id()))
        .forEach(version -> offences.add("no event of " + version));
    return Finding.of(
        check,
        "%d writes, %d events, %d duplicates"
            .formatted(acknowledged.size(), events.size(), duplicates),
        offences);
  }

  private static boolean tellsOf(Delivery event, Write write) {
    return event.subject().equals(write.subject())
        && event.event().equals(write.event())
        && (event.versionId().equals(write.versionId()) || write.wasAnsweredWithoutVersion())
        && (write.etag().isEmpty() || event.etag().equals(write.etag()));
  }

  /** Checks that no event tells of something that has not happened. */
  Finding truthful() {
    var offences = new ArrayList<String>();
    var refused = writes.stream().filter(write -> write.result() == Write.Result.REFUSED).toList();
    refused.stream()
        .filter(write -> !eventsOf(write).isEmpty())
        .forEach(write -> offences.add(write + " has " + eventsOf(write)));
    byRequest.values().stream()
        .filter(ofOne -> ofOne.size() > 1)
        .forEach(ofOne -> offences.add("one request has " + ofOne));
    Set<String> present = stored.stream().map(StoredVersion::id).collect(toSet());
    var deleted = SiteChecks.deletedVersions(writes);
    events.stream()
        .filter(Delivery::addsVersion)
        .filter(event -> !present.contains(event.versionId()))
        .filter(event -> !deleted.contains(event.versionId()))
        .forEach(event -> offences.add("no such version: " + event));
    return Finding.of(
        receiver + ": a refused write has no event", refused.size() + " refused", offences);
  }

  /** Checks that sequencers order a key's events as its calls and its stored versions do. */
  Finding sequenced() {
    var offences = new ArrayList<String>();
    var byKey = events.stream().collect(groupingBy(Delivery::subject));
    for (var ofKey : byKey.values()) {
      ofKey.stream().collect(groupingBy(Delivery::sequencer)).values().stream()
          .filter(same -> same.size() > 1)
          .forEach(same -> offences.add("one sequencer for " + same));
      offences.addAll(againstCalls(ofKey));
    }
    stored.stream()
        .filter(version -> version.age() >= 0)
        .collect(groupingBy(StoredVersion::subject))
        .values()
        .forEach(versions -> offences.addAll(againstVersions(versions)));
    return Finding.of(receiver + ": sequencers of a key rise", byKey.size() + " keys", offences);
  }

  /** No call may have ended before one with a lower sequencer began. */
  private List<String> againstCalls(List<Delivery> ofKey) {
    var calls = new HashMap<String, Write>();
    writes.stream().filter(Write::isAcknowledged).forEach(w -> calls.put(w.requestId(), w));
    var offences = new ArrayList<String>();
    Write lastBegun = null;
    for (var event : ofKey.stream().sorted(Comparator.comparing(Delivery::sequencer)).toList()) {
      var call = calls.get(event.requestId());
      if (call == null) {
        continue;
      }
      if (lastBegun == null || call.invoked() > lastBegun.invoked()) {
        lastBegun = call;
      } else if (call.returned() < lastBegun.invoked()) {
        offences.add(call + " has a higher sequencer than the later " + lastBegun);
      }
    }
    return offences;
  }

  private List<String> againstVersions(List<StoredVersion> ofKey) {
    var announced = additions();
    var newestFirst =
        ofKey.stream()
            .sorted(Comparator.comparing(StoredVersion::age))
            .flatMap(version -> announced.getOrDefault(version.id(), List.of()).stream())
            .toList();
    var offences = new ArrayList<String>();
    for (int older = 1; older < newestFirst.size(); older++) {
      var newer = newestFirst.get(older - 1);
      if (newer.sequencer().compareTo(newestFirst.get(older).sequencer()) < 0) {
        offences.add(newer + " is listed as newer than " + newestFirst.get(older));
      }
    }
    return offences;
  }

  /** Checks that no event arrives for the first time after a later one of its key. */
  Finding inOrder() {
    var offences = new ArrayList<String>();
    var last = new HashMap<Subject, Delivery>();
    for (var event : events) {
      var before = last.put(event.subject(), event);
      if (before != null && before.sequencer().compareTo(event.sequencer()) > 0) {
        offences.add(event + " came after " + before);
      }
    }
    return Finding.of(
        receiver + ": the events of a key arrive in order", events.size() + " events", offences);
  }

  private List<Delivery> eventsOf(Write write) {
    return byRequest.getOrDefault(write.requestId(), List.of());
  }

  private Map<String, List<Delivery>> additions() {
    return events.stream().filter(Delivery::addsVersion).collect(groupingBy(Delivery::versionId));
  }
}
