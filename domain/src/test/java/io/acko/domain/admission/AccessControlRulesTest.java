package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessControlRulesTest {

  private static List<ValidationFinding> findings(String acl) {
    AdmissionRequest request =
        RuleExample.of("", false, "{aerospikeAccessControl: " + acl + "}").request();
    return RuleCatalog.findings(
            ValidationInputFactory.ofCluster(
                new ObjectNames(Clusters.KEY),
                request.after().map("spec"),
                new ReadResult.NotFound<>()))
        .stream()
        .filter(finding -> finding.rule().startsWith("acl-"))
        .toList();
  }

  @Tag("B114")
  @Test
  void validAccessControlCausesOnlyTheEditionWarning() {
    assertThat(
            findings(
                "{users: [$ADMIN, {name: app, secretName: s, roles: [reader, sindex-admin]}],"
                    + " roles: [{name: reader, privileges: [read, read.test, read.other, truncate]}]}"))
        .extracting(ValidationFinding::rule)
        .containsExactly("acl-on-community");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {users: [$ADMIN], roles: [{name: r, privileges: [read, reed]}]}    | roles[0].privileges[1] | "reed" is not a valid privilege
          {users: [$ADMIN], roles: [{name: r, privileges: [admin.test]}]}    | roles[0].privileges[0] | "admin" is not a valid privilege
          {users: [$ADMIN], roles: [{name: r, privileges: [""]}]}            | roles[0].privileges[0] | is empty
          {users: [$ADMIN], roles: [{name: r, privileges: ["  "]}]}          | roles[0].privileges[0] | is empty
          {users: [$ADMIN], roles: [{name: r, privileges: ["read "]}]}       | roles[0].privileges[0] | "read " has leading or trailing spaces
          {users: [$ADMIN], roles: [{name: r, privileges: [read]}, {name: r, privileges: [read]}]} | roles[1].name | role "r" is defined more than once
          {users: [$ADMIN, $ADMIN]}                                          | users[1].name          | user "admin" is defined more than once
          {users: [$ADMIN, {name: app, roles: [read]}]}                      | users[1].secretName    | is not set for user "app"
          {users: [$ADMIN, {name: app, secretName: s, roles: [raeder]}]}     | users[1].roles         | role "raeder" is not defined
          {users: [{name: app, secretName: s, roles: [sys-admin]}]}          | users                  | no user has both the sys-admin and user-admin roles
          {}                                                                 | users                  | no user has both the sys-admin and user-admin roles
          """)
  void reportsOneErrorAtTheInvalidField(String acl, String path, String message) {
    assertThat(findings(acl))
        .filteredOn(finding -> !finding.rule().equals("acl-on-community"))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.path()).isEqualTo("spec.aerospikeAccessControl." + path);
              assertThat(finding.message()).isEqualTo(message);
            });
  }
}
