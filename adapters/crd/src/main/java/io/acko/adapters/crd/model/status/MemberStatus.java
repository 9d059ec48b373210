package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Member;
import java.time.Instant;
import java.util.Optional;

/** An Aerospike node that has joined the cluster. */
record MemberStatus(
    @JsonPropertyDescription("UID of the pod that joined.") String podUID,
    @JsonPropertyDescription("Joined, MemberUnreachable, MemberLeft or MemberSplit.") String state,
    @JsonPropertyDescription("Number of outages with less than 10 minutes between them.")
        int outageCount,
    @JsonPropertyDescription(
            "Time at which the Aerospike node rejoined the cluster after its last outage.")
        Optional<Instant> returnTime) {

  static MemberStatus of(Member member) {
    return new MemberStatus(
        member.pod().text(), member.state().text(), member.outages(), member.returned());
  }

  Member toDomain() {
    return new Member(
        new Uid(podUID),
        ApiEnum.parse(Member.State.values(), state).orElse(Member.State.JOINED),
        outageCount,
        returnTime);
  }
}
