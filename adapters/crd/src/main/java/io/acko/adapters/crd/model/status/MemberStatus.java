package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Member;

/** An Aerospike node that has joined the cluster. */
record MemberStatus(
    @JsonPropertyDescription("UID of the pod that joined.") String podUID,
    @JsonPropertyDescription("Joined, MemberUnreachable, MemberLeft or MemberSplit.")
        String state) {

  static MemberStatus of(Member member) {
    return new MemberStatus(member.pod().text(), member.state().text());
  }

  Member toDomain() {
    return new Member(new Uid(podUID), Member.State.of(state).orElse(Member.State.JOINED));
  }
}
