package coffer.node.cluster.status;

import coffer.node.peer.Member;
import coffer.node.peer.tls.AuthorityState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the answering node knows of the certificate authority, which all nodes share, and of its own
 * handshakes with the others.
 *
 * @param refusals by node id, why this node refuses that one's certificate
 */
public record TrustHealth(AuthorityState authority, Map<String, String> refusals, Instant now) {
  Stream<HealthCondition> conditions(List<Member> members) {
    var signing = authority.signing();
    var validity = "The built-in certificate authority is " + signing.validity();
    var causes =
        members.stream()
            .filter(member -> refusals.containsKey(member.nodeId()))
            .map(member -> member.label() + " (" + refusals.get(member.nodeId()) + ")")
            .toList();
    return Stream.of(
            ConditionKind.AUTHORITY_INVALID.of(
                signing.validAt(now) ? 0 : 1,
                validity + ": clients that rely on it refuse to connect."),
            ConditionKind.AUTHORITY_EXPIRING.of(signing.expiresSoon(now) ? 1 : 0, validity + "."),
            ConditionKind.AUTHORITY_ROTATING.of(
                authority.phase() == AuthorityState.Phase.STABLE ? 0 : 1,
                "A rotation of the certificate authority is not finished: the old one is still"
                    + " trusted."),
            ConditionKind.HANDSHAKES_FAILING.of(
                causes.size(), "The TLS handshake fails with " + FirstFew.of(causes) + "."))
        .flatMap(part -> part);
  }
}
