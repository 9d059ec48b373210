package io.acko.domain.aerospike.parameter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parameter table: the parameters and sections that one server version accepts in {@code
 * aerospike.conf}, and the names that it no longer accepts.
 *
 * <p>Each table is loaded from a resource file, which states whether its rows were checked on a
 * real server. A row is identified by its context and its name. The context is the path of the
 * enclosing sections, such as {@code network/heartbeat}.
 */
public final class ParameterTable {
  private static final SortedMap<ServerVersion, ParameterTable> KNOWN = known();
  private static final ServerVersion NEWEST_KNOWN =
      KNOWN.lastEntry().getValue().source.withoutBuild();

  /** The version that was passed to {@link #of}. The comments below call it "the server". */
  private final ServerVersion version;

  private final ServerVersion source;

  private final SequencedMap<String, ConfigParameter> parameters;
  private final SequencedMap<String, ConfigSectionDefinition> sections;
  private final SequencedMap<String, RemovedParameter> obsolete;

  private ParameterTable(
      ServerVersion version,
      ServerVersion source,
      SequencedMap<String, ConfigParameter> parameters,
      SequencedMap<String, ConfigSectionDefinition> sections,
      SequencedMap<String, RemovedParameter> obsolete) {
    this.version = version;
    this.source = source;
    this.parameters = parameters;
    this.sections = sections;
    this.obsolete = obsolete;
  }

  /** Returns the newest table that is not newer than the server, or else the oldest table. */
  public static ParameterTable of(ServerVersion version) {
    ParameterTable best = KNOWN.firstEntry().getValue();
    for (ParameterTable table : KNOWN.values()) {
      best = table.version.compareTo(version) <= 0 ? table : best;
    }
    return new ParameterTable(version, best.source, best.parameters, best.sections, best.obsolete);
  }

  /** Returns the first server version of each table, oldest first. */
  public static List<ServerVersion> versions() {
    return List.copyOf(KNOWN.keySet());
  }

  /** Returns the newest release from which a table was taken, without its fourth number. */
  public static ServerVersion newestKnown() {
    return NEWEST_KNOWN;
  }

  /**
   * Returns whether the server is newer than {@link #newestKnown} in its first three version
   * numbers. The server may then not only have new settings, but also other ranges and defaults for
   * known parameters.
   */
  public boolean isOutdated() {
    return version.earliest().compareTo(NEWEST_KNOWN) > 0;
  }

  /**
   * Returns whether the server may have settings that this table lacks. That is the case if the
   * server is newer than the release from which the table was taken, even if only the fourth
   * version number is higher.
   *
   * <p>A short image tag such as 8.1 follows the newest patch release, so it counts as newer. An
   * image without a version does not count as newer, because its server may be of any age.
   */
  public boolean mayLackSettings() {
    return !version.equals(ServerVersion.NEWEST) && version.compareTo(source) > 0;
  }

  /** Returns the release from which the rows were taken. */
  public ServerVersion source() {
    return source;
  }

  /**
   * Returns whether the server may accept a value for the parameter that this table rejects. For a
   * parameter with a fixed list of values, that is possible as soon as {@link #mayLackSettings} is
   * true. For any other parameter, it requires {@link #isOutdated}.
   */
  public boolean mayLackValuesOf(ConfigParameter parameter) {
    return isOutdated() || (mayLackSettings() && parameter.type() instanceof EnumValueType);
  }

  /**
   * Returns whether the name occurs in the table, and every occurrence is for Enterprise Edition
   * only.
   */
  public boolean isEnterpriseName(String name) {
    List<Boolean> enterpriseOnly =
        Stream.concat(
                parameters.values().stream()
                    .filter(one -> one.name().equals(name))
                    .map(ConfigParameter::isEnterpriseOnly),
                sections.values().stream()
                    .filter(one -> one.name().equals(name))
                    .map(ConfigSectionDefinition::isEnterpriseOnly))
            .toList();
    return !enterpriseOnly.isEmpty() && !enterpriseOnly.contains(false);
  }

  /**
   * Returns whether a name is an obvious misspelling of a parameter or a section in the context.
   * Such a name is an error even if {@link #mayLackSettings} is true.
   */
  public boolean isObviousMisspelling(String context, String name) {
    return NameSuggestions.isObviousMisspelling(name, namesIn(context));
  }

  /** Returns the names of the parameters and sections in a context, for any edition. */
  List<String> namesIn(String context) {
    return Stream.concat(
            parameters.values().stream()
                .filter(one -> one.context().equals(context))
                .map(ConfigParameter::name),
            sections.values().stream()
                .filter(one -> one.context().equals(context))
                .flatMap(one -> Stream.concat(Stream.of(one.name()), one.plural().stream())))
        .toList();
  }

  private static SortedMap<ServerVersion, ParameterTable> known() {
    SortedMap<ServerVersion, ParameterTable> tables = new TreeMap<>();
    ParameterTableLoader.all()
        .forEach((version, rows) -> tables.put(version, parse(version, rows)));
    return tables;
  }

  static ParameterTable parse(ServerVersion version, Map<String, String> rows) {
    ParameterTable table =
        new ParameterTable(
            version,
            ParameterTableLoader.source(version),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    new TreeMap<>(rows).forEach((key, text) -> table.add(key, ParameterRowParser.parse(key, text)));
    return table;
  }

  private void add(String key, ParameterRowParser row) {
    if (row.isObsolete()) {
      obsolete.put(key, row.obsolete());
    } else if (row.isSection()) {
      sections.put(key, row.section());
    } else {
      parameters.put(key, row.parameter());
    }
  }

  public ServerVersion version() {
    return version;
  }

  /** Returns all parameters, sorted by context and name. */
  public Collection<ConfigParameter> parameters() {
    return Collections.unmodifiableCollection(parameters.values());
  }

  /** Returns all sections, sorted by context and name. */
  public Collection<ConfigSectionDefinition> sections() {
    return List.copyOf(sections.values());
  }

  /** Returns all removed parameters, sorted by context and name. */
  public Collection<RemovedParameter> obsolete() {
    return List.copyOf(obsolete.values());
  }

  /** Finds a parameter by context and name. */
  public Optional<ConfigParameter> parameter(String context, String name) {
    return Optional.ofNullable(parameters.get(key(context, name)));
  }

  /** Returns the default of a parameter; empty if the parameter has no constant default. */
  public Optional<String> defaultOf(String context, String name) {
    return parameter(context, name).flatMap(parameter -> parameter.defaultValue().literal());
  }

  /** Finds a section by context and by its name or plural name. */
  public Optional<ConfigSectionDefinition> section(String context, String name) {
    ConfigSectionDefinition named = sections.get(key(context, name));
    return named == null ? plural(context, name) : Optional.of(named);
  }

  private Optional<ConfigSectionDefinition> plural(String context, String name) {
    Optional<String> plural = Optional.of(name);
    for (ConfigSectionDefinition one : sections.values()) {
      if (one.plural().equals(plural) && one.context().equals(context)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /** Returns whether this server version is at least {@code since}. */
  public boolean supports(Optional<ServerVersion> since) {
    return since.isEmpty() || since.get().earliest().compareTo(version) <= 0;
  }

  /** Looks up a name in a context. The result for an unknown name contains suggestions. */
  public ParameterLookup lookup(String context, String name) {
    Optional<ConfigParameter> parameter = parameter(context, name);
    if (parameter.isPresent()) {
      return new ParameterLookup.Found(parameter.get());
    }
    Optional<ConfigSectionDefinition> section = section(context, name);
    if (section.isPresent()) {
      return block(section.get());
    }
    RemovedParameter removed = obsolete.get(key(context, name));
    return removed == null ? unknown(context, name) : new ParameterLookup.Removed(removed);
  }

  /**
   * Returns the lookup result for a section. The table lists each type of a section under an
   * internal name, such as {@code storage-engine-memory}. The server does not accept such a name,
   * so it is reported as unknown.
   */
  private ParameterLookup block(ConfigSectionDefinition section) {
    return typed(section)
        .<ParameterLookup>map(
            other -> new ParameterLookup.Unknown(List.of(other.name()), List.of()))
        .orElseGet(() -> new ParameterLookup.Block(section));
  }

  /**
   * For an internal name such as {@code storage-engine-memory}, returns the real section, here
   * {@code storage-engine}. The result is empty for any other section.
   */
  private Optional<ConfigSectionDefinition> typed(ConfigSectionDefinition section) {
    for (ConfigSectionDefinition other : sections.values()) {
      if (other.kind() instanceof ConfigSectionDefinition.Typed(List<String> types)
          && other.context().equals(section.context())
          && types.stream().map(other::innerContext).anyMatch(section.innerContext()::equals)) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  private ParameterLookup.Unknown unknown(String context, String name) {
    SortedSet<String> here = new TreeSet<>();
    List<String> elsewhere = new ArrayList<>();
    for (ConfigParameter one : parameters.values()) {
      if (one.isEnterpriseOnly() || !supports(one.since())) {
        continue;
      }
      if (one.context().equals(context)) {
        here.add(one.name());
      } else if (one.name().equals(name)) {
        elsewhere.add(one.context());
      }
    }
    for (ConfigSectionDefinition one : sections.values()) {
      if (one.isEnterpriseOnly() || !supports(one.since()) || typed(one).isPresent()) {
        continue;
      }
      if (one.context().equals(context)) {
        here.add(one.plural().orElse(one.name()));
      } else if (one.name().equals(name) || one.plural().filter(name::equals).isPresent()) {
        elsewhere.add(one.context());
      }
    }
    return new ParameterLookup.Unknown(
        NameSuggestions.nearest(name.toLowerCase(Locale.ROOT), here), elsewhere);
  }

  /**
   * Returns the lookup key for a name. A slash separates the parts of a key, so a name that
   * contains a slash gets a key that matches no row.
   */
  private static String key(String context, String name) {
    if (name.indexOf('/') >= 0) {
      return "/";
    }
    return context.isEmpty() ? name : context + "/" + name;
  }
}
