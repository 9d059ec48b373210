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
          ValidationRule.warning(
              "acl-on-community",
              PATH,
              "has no effect: Community Edition has no users or roles, so any client can "
                  + "read and write",
              "remove it, and restrict access with spec.networkPolicyConfig",
              ifSet()),
          ValidationRule.error(
              "acl-name-missing",
              PATH + ".*[*].name",
              "is not set",
              "set a name",
              ifMissing().in(input -> Stream.concat(roles(input), users(input)), "name")),
          ValidationRule.error(
              "acl-user-repeated",
              PATH + ".users[*].name",
              "user \"{}\" is defined more than once",
              "remove or rename the duplicate",
              input -> DuplicateFinder.ofTexts(users(input), "name").map(SpecField::invalid)),
          ValidationRule.error(
              "acl-secret-missing",
              PATH + ".users[*].secretName",
              "is not set for user \"{}\"",
              "set it to a Secret in the cluster's namespace that has the key 'password'",
              input ->
                  users(input)
                      .filter(user -> text(user.at("secretName")).isBlank())
                      .map(user -> user.at("secretName").missing(text(user.at("name"))))),
          ValidationRule.error(
              "acl-role-unknown",
              PATH + ".users[*].roles",
              "role \"{}\" is not defined",
              "define it under " + PATH + ".roles or use one of {}",
              AccessControlRules::undefinedRoles),
          ValidationRule.error(
              "acl-no-administrator",
              PATH + ".users",
              "no user has both the sys-admin and user-admin roles",
              "give one user both roles",
              input ->
                  acl(input)
                      .ifPresent()
                      .filter(
                          _ ->
                              users(input)
                                  .noneMatch(user -> rolesOf(user).containsAll(ADMIN_ROLES)))
                      .map(acl -> acl.at("users").missing())),
          ValidationRule.error(
              "acl-role-repeated",
              PATH + ".roles[*].name",
              "role \"{}\" is defined more than once",
              "remove or rename the duplicate",
              input -> DuplicateFinder.ofTexts(roles(input), "name").map(SpecField::invalid)),
          ValidationRule.error(
              "acl-privilege-empty",
              PRIVILEGE,
              "is empty",
              "use a privilege such as read, or remove the entry",
              ifMissingOr(String::isBlank)),
          ValidationRule.error(
              "acl-privilege-blanks",
              PRIVILEGE,
              "\"{}\" has leading or trailing spaces",
              "use \"{}\"",
              input ->
                  privileges(input, text -> !text.isBlank() && !text.equals(text.strip()))
                      .map(privilege -> privilege.invalid(text(privilege).strip()))),
          ValidationRule.error(
              "acl-privilege-unknown",
              PRIVILEGE,
              "\"{}\" is not a valid privilege",
              "use one of "
                  + String.join(", ", PRIVILEGE_CODES)
                  + ", optionally followed by .<namespace> or .<namespace>.<set>",
              input ->
                  privileges(input, AccessControlRules::hasUnknownCode)
                      .map(privilege -> privilege.invalidWith(code(text(privilege))))),
          ValidationRule.error(
              "acl-user-without-role",
              PATH + ".users[*].roles",
              "is empty",
              "add at least one role",
              ifEmptyList()),
          ValidationRule.error(
              "acl-role-without-privilege",
              PATH + ".roles[*].privileges",
              "is empty",
              "add at least one privilege, such as read",
              ifEmptyList()),
          ValidationRule.error(
              "acl-timeout-out-of-range",
              PATH + ".adminPolicy.timeout",
              "'{}' is not a valid timeout",
              "use 100 to 30000 (milliseconds), or remove the field",
              ifNotInRange(MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS)));

  private AccessControlRules() {}

  private static SpecField acl(ValidationInput input) {
    return input.spec().at("aerospikeAccessControl");
  }

  private static Stream<SpecField> users(ValidationInput input) {
    return acl(input).at("users").items();
  }

  private static Stream<SpecField> roles(ValidationInput input) {
    return acl(input).at("roles").items();
  }

  private static String text(SpecField field) {
    return field.text().orElse("");
  }

  private static Set<String> rolesOf(SpecField user) {
    return new TreeSet<>(user.at("roles").value().asList().texts());
  }

  private static Stream<RuleMatch> undefinedRoles(ValidationInput input) {
    List<String> defined = roles(input).map(role -> text(role.at("name"))).toList();
    return users(input)
        .flatMap(
            user ->
                rolesOf(user).stream()
                    .filter(role -> !defined.contains(role) && !PREDEFINED_ROLES.contains(role))
                    .map(
                        role ->
                            user.at("roles")
                                .invalidWith(role, String.join(", ", PREDEFINED_ROLES))));
  }

  private static Stream<SpecField> privileges(ValidationInput input, Predicate<String> test) {
    return roles(input)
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
