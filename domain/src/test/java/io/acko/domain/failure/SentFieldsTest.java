package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row is a validation error of the API server: its field and its message. */
class SentFieldsTest {
  private final SentFields sent =
      new SentFields(
          Doc.of(
                  """
                  {metadata: {labels: {team: "a b", "bad key": x}},
                   spec: {
                     clusterIP: None, ipFamilies: [IPv4], ports: [{port: 70000, nodePort: 80}],
                     template: {metadata: {annotations: {example.com/note: long}}},
                     tolerations: [{operator: Exists, value: b}],
                     selector: {matchExpressions: [{key: zone, values: [west]}]},
                     containers: [
                       {name: Logs, image: a, args: [], workingDir: "", tty: true, priority: -1,
                        livenessProbe: {periodSeconds: 5}, securityContext: {privileged: true},
                        env: [{name: a, value: b, valueFrom: {fieldRef: {}}}],
                        resources: {requests: {cpu: 2000m, memory: 2Gi}, limits: {cpu: 1000m}}},
                       {name: b}]}}
                  """)
              .with("note", JsonValue.of("a\"b")));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a text                       | spec.containers[0].name                     | Invalid value: "Logs": must be lower case
          a number                     | spec.ports[0].port                          | Invalid value: 70000: must be below 65536
          a negative number            | spec.containers[0].priority                 | Invalid value: -1: must be positive
          a boolean                    | spec.containers[0].tty                      | Invalid value: true: needs stdin
          a text with a quotation mark | note                                        | Invalid value: "a\\"b": not allowed
          an unsupported value         | spec.containers[0].image                    | Unsupported value: "a": supported values: "b"
          a duplicate in a later item  | spec.containers[1].name                     | Duplicate value: "b"
          the value of a label         | metadata.labels                             | Invalid value: "a b": not a label
          the key of a label           | metadata.labels                             | Invalid value: "bad key": not a name
          a path without metadata      | spec.template.annotations[example.com/note] | Too long
          the value of a sibling       | spec.tolerations[0].operator                | Invalid value: "b": value must be empty
          a whole object               | spec.selector                               | Invalid value: {"Key":"zone","Values":["west"],"Op":""}: bad
          the name of the field        | spec.containers[0].livenessProbe            | Invalid value: "livenessProbe": not allowed
          an object without a handler  | spec.containers[0].livenessProbe            | Required value: must specify a handler type
          an object that is not quoted | spec.containers[0].env[0].valueFrom         | Invalid value: "": may not be specified when `value` is not empty
          a missing field              | spec.containers[1].image                    | Required value
          an empty field               | spec.containers[0].workingDir               | Required value
          normalized quantities        | spec.containers[0].resources.requests       | Invalid value: "2": must be less than or equal to cpu limit of 1
          """)
  void theSentFieldsExplain(String name, String field, String message) {
    assertThat(sent.explain(cause(field, message))).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no field is named          | ''                                            | Forbidden
          a changed text             | spec.containers[0].name                       | Invalid value: "Other": must be lower case
          a changed number           | spec.ports[0].port                            | Invalid value: 80000: must be below 65536
          a partly changed object    | spec.selector                                 | Invalid value: {"Key":"zone","Values":["east"]}: bad
          an added label             | metadata.labels                               | Invalid value: "c d": not a label
          an added field             | spec.containers[1].livenessProbe              | Required value: must specify a handler type
          an added object            | spec.containers[1].env                        | Invalid value: "": may not be specified when `value` is not empty
          an injected container      | spec.containers[2].image                      | Required value
          a negative index           | spec.containers[-1].image                     | Required value
          a removed value            | spec.containers[0].image                      | Required value
          an emptied value           | spec.containers[0].image                      | Invalid value: "": must not be empty
          the limit of a LimitRange  | spec.containers[0].resources.requests         | Invalid value: "2Gi": must be less than or equal to memory limit of 1Gi
          a changed limit            | spec.containers[0].resources.requests         | Invalid value: "2": must be less than or equal to cpu limit of 500m
          the range of node ports    | spec.ports[0].nodePort                        | Invalid value: 80: not in the valid range
          the Service address        | spec.clusterIP                                | Invalid value: "None": may not change
          the IP families            | spec.ipFamilies[0]                            | Invalid value: "IPv4": not configured on this cluster
          a policy of the API server | spec.containers[0].securityContext.privileged | Forbidden: disallowed by cluster policy
          a feature gate             | spec.containers[0].tty                        | Forbidden: the Feature Gate is disabled
          an unnamed immutable field | spec                                          | Forbidden: updates to statefulset spec for fields other than
          """)
  void somethingElseMayHaveCaused(String name, String field, String message) {
    assertThat(sent.explain(cause(field, message))).isFalse();
  }

  /**
   * A row has a pod spec that causes the error, and one that needs a webhook's change to cause it.
   */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tolerations[0].operator | Invalid value: "": operator must be Exists when `key` is empty | tolerations: [{effect: NoSchedule}] | tolerations: [{key: a}]
          terms[0].values | Required value: must be specified when `operator` is 'In' or 'NotIn' | terms: [{operator: In}] | terms: [{operator: Exists}]
          terms[0].topologyKey | Required value: can not be empty | terms: [{}] | terms: [{topologyKey: a}]
          keys[0] | Invalid value: "": name part must be non-empty | keys: [""] | keys: [a]
          terms[0].podAffinityTerm.topologyKey | Required value: can not be empty | terms: [{weight: 1}] | terms: [{podAffinityTerm: {topologyKey: a}}]
          terms[0].maxSkew | Invalid value: 0: must be greater than zero | terms: [{}] | terms: [{maxSkew: 1}]
          terms[0].minDomains | Invalid value: 0: must be greater than zero | terms: [{minDomains: 0}] | terms: [{}]
          terms[0].whenUnsatisfiable | Unsupported value: "": supported values: "a" | terms: [{}] | terms: [{whenUnsatisfiable: a}]
          containers[0].volumeMounts.subPath | Invalid value: "/a": must be a relative path | containers: [{volumeMounts: [{}, {subPath: /a}]}] | containers: [{volumeMounts: [{subPath: a}]}]
          containers[0].volumeMounts[0].name | Not found: "a" | containers: [{volumeMounts: [{name: a}]}] | volumes: [{name: a}], containers: [{volumeMounts: [{name: a}]}]
          seccompProfile.localhostProfile | Invalid value: core.SeccompProfile{Type:"Unconfined", LocalhostProfile:(*string)(0xc000)}: can only be set when seccomp type is Localhost | seccompProfile: {type: Unconfined, localhostProfile: a} | seccompProfile: {type: Localhost, localhostProfile: a}
          """)
  void theSameErrorIsExplainedOnlyByAnObjectThatCausesIt(
      String field, String message, String invalid, String valid) {
    ApiAnswer.Cause cause = cause("spec." + field, message);

    assertThat(new SentFields(Doc.of("{spec: {" + invalid + "}}")).explain(cause)).isTrue();
    assertThat(new SentFields(Doc.of("{spec: {" + valid + "}}")).explain(cause)).isFalse();
  }

  @Test
  void thePvcTemplatesOfAStatefulSetComeBeforeItsVolumes() {
    SentFields set =
        new SentFields(
            Doc.of(
                "{spec: {volumeClaimTemplates: [{metadata: {name: a}}], template: {spec: {volumes: [{secret: {}}]}}}}"));

    assertThat(
            set.explain(cause("spec.template.spec.volumes[1].secret.secretName", "Required value")))
        .isTrue();
  }

  private static ApiAnswer.Cause cause(String field, String message) {
    String type =
        switch (message.split(":", -1)[0]) {
          case "Required value" -> "FieldValueRequired";
          case "Not found" -> "FieldValueNotFound";
          case "Duplicate value" -> "FieldValueDuplicate";
          default -> "FieldValueInvalid";
        };
    return new ApiAnswer.Cause(type, field, message);
  }
}
