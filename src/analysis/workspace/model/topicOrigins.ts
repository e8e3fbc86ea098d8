/**
 * Determines where each topic name comes from: the service that owns it, or the tool that derives it. The
 * result is the same for every occurrence of the name.
 */

import { isConfigPath, isTestPath } from '../../../base/files/projectPaths.ts';
import { CommandVerbs } from '../../../formats/naming/commandVerbs.ts';
import type { ProjectWords, TopicOrigin } from '../../../formats/naming/convention.ts';
import { type ConnectorRule, explainDerivedName } from '../../../formats/naming/derivedNames.ts';
import { isEnvironment } from '../../../formats/naming/environments.ts';
import { withoutFailureMarker } from '../../../formats/naming/matchTemplate.ts';
import { serviceSegment } from '../../../formats/naming/serviceNames.ts';
import { joinWords, toSingular } from '../../../formats/naming/words.ts';
import { findProjectVocabulary, type ProjectVocabulary } from './projectVocabulary.ts';
import type { UsedTopic } from './topicMap.ts';

/** The information about a folder that can only be obtained by reading its files. */
export interface NameOrigins {
  /**
   * The service names that each module declares, with the best name first. The key is the relative path of
   * the module folder, with `/` as separator. The scanned folder is `.`.
   */
  readonly serviceNames: Readonly<Record<string, readonly string[]>>;
  /** The names of the repository and its root build file, with the best name first. */
  readonly productNames?: readonly string[];
  readonly connectorRules: readonly ConnectorRule[];
  readonly connectStorageTopics?: readonly string[];
}

export interface ScannedFolder {
  readonly origins: NameOrigins;
  readonly uses: readonly UsedTopic[];
  /** The files that contain names. */
  readonly files?: readonly { readonly path: string; readonly names: readonly { readonly name: string }[] }[];
}

interface TopicReference {
  readonly role: UsedTopic['role'];
  readonly isCode: boolean;
  readonly isKafkaFile: boolean;
  /** The service of the file. */
  readonly service: string | undefined;
  /** The service name of the whole folder. */
  readonly project: string | undefined;
}

/**
 * Matches a folder that is a service even without a manifest: `cmd/orders`, `apps/orders`, `orders-service`.
 */
const serviceFolder = /(?:^|\/)(?:apps|cmd|(?:micro)?services)\/[^/]+$|[^/][._-](?:service|svc)$/i;
/**
 * Inside these source folders, a `services` folder is a layer of one application and does not contain
 * separate services.
 */
const sourceFolder = /(?:^|\/)(?:src|app|lib|internal|pkg)\//;

export class TopicOrigins {
  readonly #references = new Map<string, TopicReference[]>();
  /** The names of the topics that Terraform files declare. */
  readonly #declaredNames = new Set<string>();
  readonly #usedNames = new Set<string>();
  readonly #rules: readonly ConnectorRule[];
  readonly #connectStorageTopics: readonly string[];
  /**
   * The services of all modules. Each service is indexed by its name, and by each word of its name that no
   * other service has. The keys are in the singular.
   */
  readonly #services = new Map<string, string>();
  /** The names of projects that have several services. Topic names often start with them. */
  readonly #systemNames = new Set<string>();
  readonly #project: string | undefined;
  /**
   * The project name, if versioned topics such as `shop.order.event.created.v1` already use it as their
   * service.
   */
  readonly #establishedService: string | undefined;
  /** The names of the modules below the scanned folders. */
  readonly #modules = new Set<string>();
  readonly #vocabulary: ProjectVocabulary;
  readonly #commandVerbs: CommandVerbs;
  readonly #chosenService: string | undefined;

  /** @param chosenService the value of `--service` */
  constructor(folders: readonly ScannedFolder[], chosenService?: string) {
    this.#rules = folders.flatMap(({ origins }) => origins.connectorRules);
    this.#connectStorageTopics = folders.flatMap(({ origins }) => origins.connectStorageTopics ?? []);
    this.#project = folders[0] && findService('.', folders[0].origins);
    for (const folder of folders) this.#add(folder);
    this.#establishedService = [...this.#references.keys()]
      .map((name) => /^([^.]+)\..+\.v\d+$/.exec(name)?.[1])
      .find((prefix) => prefix !== undefined && this.#systemNames.has(prefix));
    const rootNames = folders.flatMap(({ origins }) => [
      ...(origins.productNames ?? []),
      ...(origins.serviceNames['.'] ?? []),
    ]);
    const topics = [...this.#references.keys()].filter((name) => name !== '');
    this.#vocabulary = findProjectVocabulary(rootNames, [...this.#modules].sort(), topics);
    this.#commandVerbs = new CommandVerbs(topics, this.#vocabulary.prefixes);
    this.#chosenService = chosenService;
  }

  /** A value that changes whenever `getOrigin` can return a different result. */
  get fingerprint(): string {
    return JSON.stringify([
      [...this.#references],
      [...this.#declaredNames],
      [...this.#usedNames],
      this.#rules,
      this.#connectStorageTopics,
      [...this.#services],
      [...this.#systemNames],
      this.#project,
      this.#getProjectWords(''),
    ]);
  }

  getOrigin(name: string): TopicOrigin {
    const references = name === '' ? [] : (this.#references.get(name) ?? []);
    const isPublished = references.some(({ role }) => role === 'writes');
    const isPublishedByCode = references.some(({ role, isCode }) => role === 'writes' && isCode);
    const isPublishedByApplication = references.some(
      ({ role, isKafkaFile }) => role === 'writes' && !isKafkaFile,
    );
    const words = joinWords(name, '-')
      .split('-')
      .filter((word) => !isEnvironment(word));
    const isPrefix = this.#systemNames.has(words[0] ?? '');
    const derivation = isPublishedByCode ? undefined : explainDerivedName(name, this.#rules);
    return {
      service: isPrefix
        ? words[0]
        : (this.#establishedService ?? this.#findOwner(references, this.#findServiceByPrefix(words))),
      project: this.#getProjectWords(name),
      isPrefix,
      isOwn: derivation === undefined && (isPublishedByCode || this.#declaredNames.has(name)),
      isPublished,
      isProvided: isPublishedByApplication || this.#declaredNames.has(name),
      hasBothSides: isPublished && references.some(({ role }) => role === 'reads'),
      derivation,
      isConnectStorage: this.#connectStorageTopics.includes(name),
    };
  }

  #getProjectWords(name: string): ProjectWords {
    const { service, prefixes, domains, topicDomains, entities, domainsByModule } = this.#vocabulary;
    // A retry or dead-letter name follows its topic, whichever module publishes to it.
    const references = this.#references.get(withoutFailureMarker(name)) ?? this.#references.get(name) ?? [];
    const listDomains = (role: TopicReference['role']): readonly string[] => [
      ...new Set(servicesWith(role, references).flatMap((module) => domainsByModule.get(module) ?? [])),
    ];
    return {
      service,
      isServiceEstablished: this.#vocabulary.isServiceEstablished,
      chosenService: this.#chosenService,
      prefixes,
      isUsed: references.length > 0 || this.#usedNames.has(name),
      isInMainCode: references.length > 0,
      domains,
      topicDomains,
      entities,
      commandVerb: this.#commandVerbs.find(withoutFailureMarker(name)),
      publishers: listDomains('writes'),
      readers: listDomains('reads'),
    };
  }

  #add({ origins, uses, files = [] }: ScannedFolder): void {
    for (const { name } of files.flatMap(({ names }) => names)) this.#usedNames.add(name);
    const declarations = files.filter(({ path }) => path.endsWith('.tf')).flatMap(({ names }) => names);
    for (const { name } of declarations) this.#declaredNames.add(name);
    const project = findService('.', origins);
    const serviceByPath = new Map<string, string | undefined>();
    for (const { name, role, path } of uses) {
      if (isTestPath(path)) continue;
      if (!serviceByPath.has(path)) serviceByPath.set(path, findService(parentPath(path), origins));
      const references = this.#references.get(name) ?? [];
      references.push({
        role,
        isCode: !isConfigPath(path),
        isKafkaFile: path.endsWith('.kafka'),
        service: serviceByPath.get(path),
        project,
      });
      this.#references.set(name, references);
    }
    const modules = Object.keys(origins.serviceNames).map((module) => findService(module, origins));
    const services = new Set(
      [...modules, ...serviceByPath.values()].filter((service) => service !== undefined),
    );
    const folderNames = Object.keys(origins.serviceNames).map((module) => serviceSegment(lastPart(module)));
    for (const service of services) {
      if (service !== project || folderNames.includes(service)) this.#modules.add(service);
    }
    const words = [...services]
      .filter((service) => service !== project)
      .flatMap((service) => service.split('-').map((word) => [toSingular(word), service] as const));
    for (const [word, service] of words) {
      if (words.every(([other, owner]) => other !== word || owner === service))
        this.#services.set(word, service);
    }
    for (const service of services) this.#services.set(toSingular(service), service);
    for (const system of systemNames(origins)) this.#systemNames.add(system);
  }

  #findOwner(references: readonly TopicReference[], prefixService: string | undefined): string | undefined {
    const publishers = servicesWith('writes', references);
    const project = references[0]?.project ?? this.#project;
    if (publishers.length === 1) return publishers[0];
    if (publishers.length > 1)
      return publishers.find((service) => service === prefixService) ?? project ?? publishers[0];
    if (prefixService !== undefined) return prefixService;
    // Do not choose a service that reads the topic as its owner. The exception is a service that also
    // publishes to unknown topics, because this topic may be one of them.
    const isReader = (service: string) => servicesWith('reads', references).includes(service);
    const mayPublish = (service: string) =>
      servicesWith('writes', this.#references.get('') ?? []).includes(service);
    return project !== undefined && (!isReader(project) || mayPublish(project)) ? project : undefined;
  }

  /** Returns the service that the name starts with: `orders` for `order-created`. */
  #findServiceByPrefix(words: readonly string[]): string | undefined {
    return [3, 2, 1]
      .map((count) => this.#services.get(toSingular(words.slice(0, count).join('-'))))
      .find((service) => service !== undefined);
  }
}

function servicesWith(
  role: TopicReference['role'],
  references: readonly TopicReference[],
): readonly string[] {
  return [
    ...new Set(references.flatMap((reference) => (reference.role === role && reference.service) || [])),
  ].sort();
}

/**
 * Returns the service name for a folder. It tries the names of the module that contains the folder, and then
 * the names of that module's parent folders.
 */
function findService(folder: string, { serviceNames }: NameOrigins): string | undefined {
  let isModuleFound = false;
  for (let current = folder; ; current = parentPath(current)) {
    const declaredNames = Object.hasOwn(serviceNames, current) ? serviceNames[current] : undefined;
    isModuleFound ||=
      declaredNames !== undefined || (serviceFolder.test(current) && !sourceFolder.test(current));
    const names = isModuleFound ? [...(declaredNames ?? []), lastPart(current)] : [];
    const service = names.map(serviceSegment).find((segment) => segment !== undefined);
    if (service !== undefined || current === '.') return service;
  }
}

/**
 * Returns the names of a project that has several modules. If a module has the same name as the project, that
 * name is excluded, because it is a domain.
 */
function systemNames({ serviceNames }: NameOrigins): readonly string[] {
  const { '.': names = [], ...modules } = serviceNames;
  const moduleNames = Object.keys(modules).map((module) =>
    toSingular(serviceSegment(lastPart(module)) ?? ''),
  );
  if (moduleNames.length < 2) return [];
  return names
    .flatMap((name) => serviceSegment(name.toLowerCase()) ?? [])
    .filter((name) => !moduleNames.includes(toSingular(name)));
}

function lastPart(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function parentPath(path: string): string {
  return path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
}

/**
 * Adds the folder name as the last candidate for the service name, even if the folder has no manifest or has
 * not been scanned.
 */
export function scannedFolder(name: string, scan: ScannedFolder | undefined): ScannedFolder {
  const {
    origins = { serviceNames: {}, connectorRules: [] },
    uses = [],
    files = [],
  }: Partial<ScannedFolder> = scan ?? {};
  const serviceNames = { ...origins.serviceNames, '.': [...(origins.serviceNames['.'] ?? []), name] };
  return { origins: { ...origins, serviceNames }, uses, files };
}
