package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEmptyList;
import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotInRange;
import static io.acko.domain.admission.rules.FieldCheck.ifSet;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Validates {@code spec.aerospikeAccessControl} as ACKO does, and warns that it has no effect.
 * Community Edition has no users or roles, so no other code reads the contents of this field.
 */
final class AccessControlRules {
  private static final String PATH = "spec.aerospikeAccessControl";
  private static final String PRIVILEGE = PATH + ".roles[*].privileges[*]";
  private static final int MIN_TIMEOUT_MILLIS = 100;
  private static final int MAX_TIMEOUT_MILLIS = 30_000;

  private static final List<String> ADMIN_ROLES = List.of("user-admin", "sys-admin");
  private static final List<String> PRIVILEGE_CODES =
      List.of(
          "user-admin",
          "sys-admin",
          "data-admin",
          "udf-admin",
          "sindex-admin",
          "read",
          "read-write",
          "read-write-udf",
          "write",
          "truncate");

  /** One role for each privilege code, and the data masking roles of Enterprise Edition 8.1. */
  private static final List<String> PREDEFINED_ROLES =
      Stream.concat(
              PRIVILEGE_CODES.stream(), Stream.of("masking-admin", "read-masked", "write-masked"))
          .sorted()
          .toList();

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.telling(
              "acl-on-community",
              PATH,
              "Community Edition has no users and roles, so it takes no effect: whoever reaches a"
                  + " server may read and write",
              "remove it, or leave it for servers that have users; say with spec.networkPolicyConfig who"
                  + " reaches these",
              ifSet()),
          ValidationRule.refusing(
              "acl-name-missing",
              PATH + ".*[*].name",
              "the name is empty",
              "give it a name",
              ifMissing().in(subject -> Stream.concat(roles(subject), users(subject)), "name")),
          ValidationRule.refusing(
              "acl-user-repeated",
              PATH + ".users[*].name",
              "there are two of the user \"{}\"",
              "leave one of them out, or give it another name",
              subject -> DuplicateFinder.ofTexts(users(subject), "name").map(SpecField::spot)),
          ValidationRule.refusing(
              "acl-secret-missing",
              PATH + ".users[*].secretName",
              "user \"{}\" names no Secret",
              "name a Secret in the cluster's namespace that has the password under the key password",
              subject ->
                  users(subject)
                      .filter(user -> text(user.at("secretName")).isBlank())
                      .map(user -> user.at("secretName").missing(text(user.at("name"))))),
          ValidationRule.refusing(
              "acl-role-unknown",
              PATH + ".users[*].roles",
              "\"{}\" is not defined",
              "define it under " + PATH + ".roles or use one of {}",
              AccessControlRules::undefinedRoles),
          ValidationRule.refusing(
              "acl-no-administrator",
              PATH + ".users",
              "no user has both sys-admin and user-admin",
              "give one user both roles",
              subject ->
                  acl(subject)
                      .ifPresent()
                      .filter(
                          _ ->
                              users(subject)
                                  .noneMatch(user -> rolesOf(user).containsAll(ADMIN_ROLES)))
                      .map(acl -> acl.at("users").missing())),
          ValidationRule.refusing(
              "acl-role-repeated",
              PATH + ".roles[*].name",
              "there are two of the role \"{}\"",
              "leave one of them out, or give it another name",
              subject -> DuplicateFinder.ofTexts(roles(subject), "name").map(SpecField::spot)),
          ValidationRule.refusing(
              "acl-privilege-empty",
              PRIVILEGE,
              "a privilege is empty",
              "write a code such as read, or leave it out",
              ifMissingOr(String::isBlank)),
          ValidationRule.refusing(
              "acl-privilege-blanks",
              PRIVILEGE,
              "\"{}\" has spaces around it",
              "write \"{}\"",
              subject ->
                  privileges(subject, text -> !text.isBlank() && !text.equals(text.strip()))
                      .map(privilege -> privilege.spot(text(privilege).strip()))),
          ValidationRule.refusing(
              "acl-privilege-unknown",
              PRIVILEGE,
              "\"{}\" is no privilege",
              "write one of "
                  + String.join(", ", PRIVILEGE_CODES)
                  + ", with .namespace or .namespace.set where it applies",
              subject ->
                  privileges(subject, AccessControlRules::hasUnknownCode)
                      .map(privilege -> privilege.spotWith(code(text(privilege))))),
          ValidationRule.refusing(
              "acl-user-without-role",
              PATH + ".users[*].roles",
              "names no role",
              "write at least one role",
              ifEmptyList()),
          ValidationRule.refusing(
              "acl-role-without-privilege",
              PATH + ".roles[*].privileges",
              "names no privilege",
              "write at least one privilege, such as read",
              ifEmptyList()),
          ValidationRule.refusing(
              "acl-timeout-out-of-range",
              PATH + ".adminPolicy.timeout",
              "'{}' is no timeout in milliseconds from 100 to 30000",
              "write 2000, or remove it",
              ifNotInRange(MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS)));

  private AccessControlRules() {}

  private static SpecField acl(ValidationInput subject) {
    return subject.spec().at("aerospikeAccessControl");
  }

  private static Stream<SpecField> users(ValidationInput subject) {
    return acl(subject).at("users").items();
  }

  private static Stream<SpecField> roles(ValidationInput subject) {
    return acl(subject).at("roles").items();
  }

  private static String text(SpecField part) {
    return part.text().orElse("");
  }

  private static Set<String> rolesOf(SpecField user) {
    return new TreeSet<>(user.at("roles").value().asList().texts());
  }

  private static Stream<RuleMatch> undefinedRoles(ValidationInput subject) {
    List<String> defined = roles(subject).map(role -> text(role.at("name"))).toList();
    return users(subject)
        .flatMap(
            user ->
                rolesOf(user).stream()
                    .filter(role -> !defined.contains(role) && !PREDEFINED_ROLES.contains(role))
                    .map(
                        role ->
                            user.at("roles").spotWith(role, String.join(", ", PREDEFINED_ROLES))));
  }

  private static Stream<SpecField> privileges(ValidationInput subject, Predicate<String> test) {
    return roles(subject)
        .flatMap(role -> role.at("privileges").items())
        .filter(privilege -> test.test(text(privilege)));
  }

  private static boolean hasUnknownCode(String privilege) {
    return !privilege.isBlank()
        && privilege.equals(privilege.strip())
        && !PRIVILEGE_CODES.contains(code(privilege));
  }

  /** Returns the first part of {@code code[.namespace[.set]]}. */
  private static String code(String privilege) {
    return privilege.split("\\.", 2)[0];
  }
}
