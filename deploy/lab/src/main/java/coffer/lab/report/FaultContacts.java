package coffer.lab.report;

import coffer.lab.fault.Fault;
import coffer.lab.fault.InjectedFault;
import coffer.lab.gateway.Effect;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.TrafficRule;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The requests that each fault has met. A fault that met none has shown nothing. */
final class FaultContacts {
  private static final int FAULTS_MAX = 10_000;
  private static final int EXAMPLES_MAX = 3;

  private static final class Contact {
    private InjectedFault fault;
    private long requests;
    private long writes;
    private long matched;
    private long touched;
    private final Set<String> passed = new LinkedHashSet<>();

    Contact(InjectedFault fault) {
      this.fault = fault;
    }

    Fault kind() {
      var kind = fault.injection().fault();
      return kind instanceof Fault.OfNextRequests next ? next.each() : kind;
    }

    /** What a restart or damage does, it does to the requests that follow. */
    Instant end() {
      return kind() instanceof Fault.NodeRestarted || kind() instanceof Fault.DiskDamaged
          ? Instant.MAX
          : fault.ended().orElse(Instant.MAX);
    }

    void add(RequestRecord attempt) {
      if (attempt.end().isBefore(fault.began()) || attempt.begin().isAfter(end())) {
        return;
      }
      var call = attempt.call();
      requests++;
      writes += call.isWrite() ? 1 : 0;
      if (kind() instanceof Fault.OfRequests(var text, var rule)) {
        touched += attempt.faults().contains(text) ? 1 : 0;
        if (rule.filter().matches(attempt.zone(), call)) {
          matched++;
        } else if (passed.size() < EXAMPLES_MAX) {
          var place = call.key().isEmpty() ? call.bucket() : call.bucket() + "/" + call.key();
          passed.add(call.operation() + " in " + place + " at " + attempt.zone());
        }
      }
    }

    String unmet() {
      if (touched > 0 || !(kind() instanceof Fault.OfRequests kind)) {
        return "";
      }
      if (matched > 0) {
        return "it affected none of the matching requests (%d); %s"
            .formatted(matched, remedy(kind.rule()));
      }
      return requests == 0
          ? "it matched no request, because none arrived while it was active"
          : "its filter matched no request; %d arrived, such as %s"
              .formatted(requests, String.join(", ", passed));
    }

    private static String remedy(TrafficRule rule) {
      var more = "increase its share or its duration";
      var orMore = rule.share() < 1 ? "; or " + more : "";
      return switch (rule.effect()) {
        case Effect.Answer(var error) when !error.operations().isEmpty() ->
            "it needs one of " + error.requests() + orMore;
        case Effect.Throttled(var service) -> "it needs a call of " + service + orMore;
        default -> more;
      };
    }
  }

  private final TreeMap<Integer, Contact> contacts = new TreeMap<>();

  /** Takes note that a fault has begun or ended. */
  synchronized void changed(InjectedFault fault) {
    contacts.computeIfAbsent(fault.number(), any -> new Contact(fault)).fault = fault;
    if (contacts.size() > FAULTS_MAX) {
      contacts.pollFirstEntry();
    }
  }

  synchronized void add(RequestRecord attempt) {
    contacts.values().forEach(contact -> contact.add(attempt));
  }

  /** Begins the counts anew, for the faults under way. */
  synchronized void restart() {
    contacts.values().removeIf(contact -> contact.fault.ended().isPresent());
    contacts.replaceAll((number, contact) -> new Contact(contact.fault));
  }

  synchronized Report.Contact of(InjectedFault fault) {
    return Optional.ofNullable(contacts.get(fault.number()))
        .map(contact -> new Report.Contact(contact.requests, contact.writes, contact.unmet()))
        .orElse(Report.Contact.NONE);
  }
}
