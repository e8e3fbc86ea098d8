/**
 * Completes the result of each file with information from the other files of the folder: configuration
 * settings, Spring Cloud Stream bindings and callers.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import { isExampleEnvPath, isTestPath } from '../../../base/files/projectPaths.ts';
import type { ConnectorRule } from '../../../formats/naming/derivedNames.ts';
import { declaredTopic, unknownPrefix } from '../../scan/code/resolve/sections.ts';
import type { TopicRole } from '../../scan/recogniserResult.ts';
import { isCompound } from '../../scan/text/names.ts';
import { destinationKey } from '../../scan/text/streamBindings.ts';
import type { FileAnalysis, UnresolvedUse } from '../analysis/fileAnalysis.ts';
import type { TopicSetting } from '../analysis/findTopicSettings.ts';
import type { LocatedName, LocatedUse } from '../analysis/locatedName.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import type { ConfiguredTopics } from './configuredTopics.ts';
import { findSuppliedSinks } from './findSuppliedSinks.ts';
import { OutboxRoutes } from './outboxRoutes.ts';
import { RecordTopics } from './recordTopics.ts';
import type { AssignServices, ServiceAssignment } from './serviceAssigner.ts';
import { SinkDirections } from './sinkDirections.ts';
import { TopicSettings } from './topicSettings.ts';
import type { UnusedSettings } from './unusedSettings.ts';

type ServiceUse = UnresolvedUse & ServiceAssignment;

interface LinkerSources {
  readonly analyses: readonly FileAnalysis[];
  readonly modules: ModuleGraph;
  readonly connectorRules: readonly ConnectorRule[];
  readonly assignServices: AssignServices;
  /** The folders with a build file. */
  readonly projects: ReadonlySet<string>;
  readonly configured: ConfiguredTopics;
  readonly unused: UnusedSettings;
}

export class FolderLinker {
  readonly #modules: ModuleGraph;
  readonly #settings: TopicSettings;
  readonly #configured: ConfiguredTopics;
  readonly #unused: UnusedSettings;
  readonly #records: RecordTopics;
  readonly #directions: SinkDirections;
  /** The names that are certainly Kafka topics. */
  readonly #topics = new Set<string>();
  /** The services with code or configuration that certainly uses Kafka. */
  readonly #kafkaServices = new Set<string>();
  readonly #outboxRoutes: OutboxRoutes;
  /** The line and key of each setting that has a default in the code. */
  readonly #defaultedSettings = new Set<string>();
  /** The settings in files such as `.env.example` for which the code has a better value. */
  readonly #overriddenExamples = new Set<string>();
  /** The uses that create or manage a topic. */
  readonly #declarations: readonly ServiceUse[];
  /** The IDs of the sinks that receive a topic from non-test code. */
  readonly #suppliedSinks: ReadonlySet<string>;
  /** The role and name of each use that is not a fallback. */
  readonly #nonFallbackUses = new Set<string>();
  /**
   * The settings that source code reads. For these settings, the code determines whether the topic is
   * consumed or produced to.
   */
  readonly #usedSettings = new Set<string>();

  /**
   * The topic roles (producer or consumer) for settings that a service defines but only a shared module
   * reads. Such a use is reported for the service that defines the setting.
   */
  readonly #sharedModuleRoles = new Map<string, TopicRole[]>();

  constructor({
    analyses,
    modules,
    connectorRules,
    assignServices,
    projects,
    configured,
    unused,
  }: LinkerSources) {
    this.#unused = unused;
    this.#configured = configured;
    this.#modules = modules;
    this.#outboxRoutes = new OutboxRoutes(connectorRules);
    this.#settings = new TopicSettings(
      analyses.flatMap(({ settings }) => settings),
      projects,
      modules,
    );
    for (const { name, mention, tentative } of analyses.flatMap(({ names }) => names))
      if (!mention && tentative === undefined) this.#topics.add(name);
    this.#directions = new SinkDirections(analyses);
    const allUses = analyses.flatMap((analysis) => analysis.uses).map(this.#directions.verify);
    for (const { path, tentative } of allUses)
      if (tentative === undefined) this.#kafkaServices.add(this.#settings.getService(path));
    for (const { path, line, defaultOf } of allUses)
      if (defaultOf !== undefined) this.#defaultedSettings.add(`${path}:${line} ${defaultOf}`);
    const uses = allUses
      .filter(({ path }) => !isTestPath(path))
      .flatMap((use) => this.#expand(use, assignServices));
    this.#records = new RecordTopics(uses, configured, unused);
    this.#declarations = uses.filter(({ isAdministrative }) => isAdministrative);
    for (const use of uses) {
      for (const setting of this.#findSettings(use)) this.#usedSettings.add(locationKey(setting));
      for (const setting of this.#findOverriddenExamples(use))
        this.#overriddenExamples.add(locationKey(setting));
      if (use.certainty === undefined)
        for (const name of this.#resolveTopics(use)) this.#nonFallbackUses.add(`${use.role} ${name}`);
    }
    this.#suppliedSinks = findSuppliedSinks(
      uses,
      analyses.flatMap(({ sinkLinks }) => sinkLinks),
    );
    for (const { setting: key, role, path, tentative } of uses) {
      if (key === undefined || role === undefined || tentative !== undefined) continue;
      // The build files show which services use this module.
      if (!modules.findServices(path).includes(modules.findModule(path))) continue;
      for (const setting of this.#settings.lookUpInOtherServices(key, path))
        if (!this.#usedSettings.has(locationKey(setting)))
          addTo(this.#sharedModuleRoles, locationKey(setting), role);
    }
  }

  /**
   * Merges the names from a file's analysis with the literals that a label marks as topics. Drops a tentative
   * name (a possible topic) unless it is a certain topic elsewhere in the folder.
   */
  linkNames(
    path: string,
    analysedNames: readonly LocatedName[],
    labelledNames: readonly LocatedName[],
  ): readonly LocatedName[] {
    if (analysedNames.length + labelledNames.length === 0) return [];
    const confirmedNames = [...labelledNames, ...analysedNames].filter((name) => this.#isTopic(name, path));
    const byPosition = new Map(
      confirmedNames.map(({ tentative: _, ...name }) => [`${name.line} ${name.start} ${name.name}`, name]),
    );
    const names = [...byPosition.values()].sort((a, b) => a.line - b.line || a.start - b.start);
    return this.#settings.compareDefaults(path, names);
  }

  /** Resolves the topic of each use. The name is empty if it is known only at run time. */
  linkUses(uses: readonly UnresolvedUse[], assign: AssignServices): readonly LocatedUse[] {
    const resolvedUses = uses
      .map(this.#directions.verify)
      .flatMap(
        (use) => this.#sharedModuleRoles.get(locationKey(use))?.map((role) => ({ ...use, role })) ?? [use],
      )
      .flatMap((use) => this.#expand(use, assign))
      .filter((use) => !this.#records.isReportedElsewhere(use, uses))
      .map((use) => (this.#unused.has(use, use.serviceFolder) ? { ...use, role: undefined } : use))
      .map((use) => ({ use, topics: this.#resolveTopics(use) }));
    const linesWithTopic = new Set(
      resolvedUses.flatMap(({ use, topics }) =>
        topics.length > 0 ? [`${use.serviceFolder} ${use.line}`] : [],
      ),
    );
    const locatedUses = resolvedUses.flatMap(({ use, topics }) => {
      const { role, path, line, isAdministrative, serviceFolder, isServiceInferred } = use;
      const hasTopic = use.isListItem ? topics.length > 0 : linesWithTopic.has(`${serviceFolder} ${line}`);
      const isUnknown = !hasTopic && this.#isUnknown(use);
      const names = isUnknown ? [''] : topics.filter((name) => !this.#isRedundant(use, name));
      return names.map((name) => ({
        name,
        role,
        serviceFolder,
        path,
        line,
        ...(isServiceInferred && { isServiceInferred }),
        ...(isAdministrative && { isAdministrative }),
        ...(isUnknown && use.nameHint && { nameHint: use.nameHint }),
      }));
    });
    return [
      ...new Map(
        locatedUses.map((use) => [`${use.role} ${use.serviceFolder} ${locationKey(use)}`, use]),
      ).values(),
    ];
  }

  /** Returns one use for each service that runs the code. */
  #expand(use: UnresolvedUse, assign: AssignServices): readonly ServiceUse[] {
    const assignments = assign(use);
    const services = this.#modules.findServices(use.path);
    const isInLibrary = assignments.every(
      ({ serviceFolder, isServiceInferred }) => isServiceInferred && !services.includes(serviceFolder),
    );
    // Any user of a library may supply the topic of code whose callers were not found.
    if (isInLibrary && use.name === '' && use.setting === undefined)
      return services.map((serviceFolder) => ({ ...use, serviceFolder, isServiceInferred: true }));
    return assignments.map((assignment) => ({ ...use, ...assignment }));
  }

  #resolveTopics(use: ServiceUse): readonly string[] {
    const examples = this.#findOverriddenExamples(use).map(({ name }) => name);
    return this.#listCandidates(use).filter((name) => !examples.includes(name));
  }

  /** An example applies only if neither the code nor another file has a value for the setting. */
  #findOverriddenExamples(use: ServiceUse): readonly TopicSetting[] {
    const settings = this.#findSettings(use);
    const realNames = new Set(settings.filter(({ path }) => !isExampleEnvPath(path)).map(({ name }) => name));
    if (realNames.size === 0 && !this.#defaultedSettings.has(`${use.path}:${use.line} ${use.setting}`))
      return [];
    return settings.filter(({ name }) => !realNames.has(name));
  }

  #listCandidates(use: ServiceUse): readonly string[] {
    if (isDeclaredTopic(use)) return this.#resolveDeclaredTopic(use.serviceFolder);
    const exactNames = this.#configured.resolve(use, use.serviceFolder);
    if (exactNames !== undefined) return exactNames;
    const configuredNames = this.#findSettings(use).map(({ name }) => name);
    if (configuredNames.length > 0 || use.name === '' || use.isChannel) return [...new Set(configuredNames)];
    if (use.tentative === undefined) return [use.name];
    if (use.tentative === 'outbox') return this.#outboxRoutes.resolve(use.name, this.#topics);
    return this.#topics.has(use.name) ? [use.name] : [];
  }

  /** Resolves an injected `NewTopic`. This is possible only if its service declares exactly one topic. */
  #resolveDeclaredTopic(serviceFolder: string): readonly string[] {
    const serviceDeclarations = this.#declarations.filter(
      (use) => !isDeclaredTopic(use) && use.serviceFolder === serviceFolder,
    );
    const names = new Set(serviceDeclarations.flatMap((use) => this.#resolveTopics(use)));
    return names.size === 1 ? [...names] : [];
  }

  #findSettings({ setting, tentative, name, path, serviceFolder }: ServiceUse): readonly TopicSetting[] {
    const key = setting ?? (tentative === 'binding' && name !== '' ? destinationKey(name) : undefined);
    return key === undefined ? [] : this.#settings.lookUpInService(key, path, serviceFolder);
  }

  #isTopic({ name, tentative }: LocatedName, path: string): boolean {
    if (tentative === undefined) return true;
    // In a service without Kafka, a word such as "billing" equals a topic name only by chance.
    if (
      tentative === 'label' &&
      !isCompound(name) &&
      !this.#kafkaServices.has(this.#settings.getService(path))
    )
      return false;
    const isBinding = tentative === 'binding' && this.#settings.lookUp(destinationKey(name), path).length > 0;
    return this.#topics.has(name) && !isBinding;
  }

  #isUnknown(use: UnresolvedUse): boolean {
    const { name, tentative, certainty, setting, suppliedBy = [] } = use;
    // `ConfiguredTopics` reports the unknown topic of a named channel itself.
    if (use.isChannel && name !== '') return false;
    const needsTopic = tentative === undefined ? name === '' : this.#configured.isKafkaBinding(use);
    // Do not report these as unknown topics. A tentative use may belong to another messaging system. If the
    // setting key was guessed, a separate use already reports the unknown topic.
    if (!needsTopic || certainty !== undefined || setting?.startsWith(unknownPrefix) === true) return false;
    // If a caller passes the topic to this code as an argument, the use is reported at that call instead.
    return !suppliedBy.some((sink) => this.#suppliedSinks.has(sink));
  }

  #isRedundant(use: UnresolvedUse, name: string): boolean {
    if (this.#overriddenExamples.has(locationKey(use))) return true;
    if (use.certainty === 'fallback') return this.#nonFallbackUses.has(`${use.role} ${name}`);
    return use.isConfiguration === true && use.role === undefined && this.#usedSettings.has(locationKey(use));
  }
}

function isDeclaredTopic({ setting }: UnresolvedUse): boolean {
  return setting?.startsWith(`${declaredTopic}.`) === true;
}

function locationKey({ path, line, name }: Pick<LocatedUse, 'path' | 'line' | 'name'>): string {
  return `${path}:${line} ${name}`;
}
