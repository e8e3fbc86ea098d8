/**
 * Resolves the setting keys that programs use as topics, such as `${app.topics.orders}`, to the names in the
 * configuration. Keys are scoped to a service, because two services may use the same key for different
 * topics.
 */

import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath, nearestFiles } from '../../../base/files/projectPaths.ts';
import { unknownPrefix } from '../../scan/code/resolve/sections.ts';
import { createKeyPattern, normaliseKey } from '../../scan/text/topicKeyIndex.ts';
import type { TopicSetting } from '../analysis/findTopicSettings.ts';
import type { LocatedName } from '../analysis/locatedName.ts';
import { findEnclosingFolder, type ModuleGraph } from '../modules/moduleGraph.ts';

/** The maximum number of parts in an indexed key suffix. */
const maxSuffixParts = 5;

export class TopicSettings {
  readonly #all: readonly TopicSetting[];
  /** The settings, by normalised key and by each normalised key suffix. */
  readonly #bySuffix = new Map<string, TopicSetting[]>();
  readonly #lookups = new Map<string, readonly TopicSetting[]>();
  readonly #projects: ReadonlySet<string>;
  readonly #modules: ModuleGraph;
  /** The services that have topic settings. */
  readonly #configuredServices: ReadonlySet<string>;

  /** @param projects the folders with a build file, as relative paths with forward slashes */
  constructor(settings: readonly TopicSetting[], projects: ReadonlySet<string>, modules: ModuleGraph) {
    this.#all = settings;
    for (const setting of settings) {
      const parts = setting.key.split(/\.|__|:/);
      const suffixes = parts.slice(-maxSuffixParts).map((_, index, last) => last.slice(index).join(''));
      for (const suffix of new Set([setting.key, ...suffixes].map(normaliseKey))) {
        addTo(this.#bySuffix, suffix, setting);
      }
    }
    this.#projects = projects;
    this.#modules = modules;
    this.#configuredServices = new Set(settings.map(({ path }) => this.getService(path)));
  }

  /** Returns the settings that a key refers to in the program at `path`, or none if the key is ambiguous. */
  lookUp(key: string, path: string): readonly TopicSetting[] {
    return this.#getOrCompute(`own ${key}`, path, () =>
      key.startsWith(unknownPrefix) ? this.#lookUpSuffix(key, path) : this.#lookUpKey(key, path),
    );
  }

  /** Like `lookUp`, for code that runs in `service`. Its own settings override those of its libraries. */
  lookUpInService(key: string, path: string, service: string): readonly TopicSetting[] {
    const libraries = this.#modules.listLibraries(service);
    if (libraries.length === 0) return this.lookUp(key, path);
    const module = this.#modules.findModule(path);
    const lookUpFrom = (folder: string) =>
      this.lookUp(key, folder === module ? path : posix.join(folder, '*'));
    for (const folder of [service, ...libraries]) {
      const own = lookUpFrom(folder).filter((setting) => this.#modules.findModule(setting.path) === folder);
      if (own.some((setting) => isTestPath(path) || !isTestPath(setting.path))) return own;
    }
    // A configuration server or a deployment may set the key, but another user of the library cannot.
    const others = this.#modules.findServices(path).filter((other) => other !== service);
    return lookUpFrom(service).filter((setting) => !others.includes(this.#modules.findOwner(setting.path)));
  }

  /** Caches a lookup per folder, because the result does not depend on the file name. */
  #getOrCompute(request: string, path: string, find: () => readonly TopicSetting[]): readonly TopicSetting[] {
    const key = `${request} ${posix.dirname(path)}`;
    const settings = this.#lookups.get(key) ?? find();
    this.#lookups.set(key, settings);
    return settings;
  }

  #lookUpKey(key: string, path: string): readonly TopicSetting[] {
    const matches = this.#findByKey(key);
    const inService = this.#filterByService(path, matches);
    if (inService.length > 0) return inService;
    // A configuration server has one file per service. The file name starts with the service name.
    const service = this.getService(path).replace(/.*\//, '');
    const fromConfigServer = matches.filter(
      (setting) => service !== '.' && getFileName(setting).startsWith(service),
    );
    if (fromConfigServer.length > 0 || this.#configuredServices.has(this.getService(path)))
      return fromConfigServer;
    // A module that has no configuration of its own uses the configuration of the nearest application.
    const nearest = nearestFiles(
      path,
      matches.filter((setting) => !this.#isInOtherApplication(setting, path)),
    );
    const isOneApplication = haveSameKey(
      nearest,
      (setting) => `${this.getService(setting.path)} ${getFileName(setting).replace(/[-.].*/, '')}`,
    );
    return isOneApplication || haveSameKey(nearest, ({ name }) => name) ? nearest : [];
  }

  /**
   * Returns the matching settings of all services. This applies only if the key is used in a shared module,
   * and each service has its own configuration for that module.
   */
  lookUpInOtherServices(key: string, path: string): readonly TopicSetting[] {
    if (this.#configuredServices.has(this.getService(path)) || this.lookUp(key, path).length > 0) return [];
    return this.#getOrCompute(`others ${key}`, path, () => {
      const suffix = key.startsWith(unknownPrefix) ? key.slice(key.indexOf('.') + 1) : undefined;
      const matches =
        suffix === undefined ? this.#findByKey(key) : (this.#bySuffix.get(normaliseKey(suffix)) ?? []);
      if (matches.some((setting) => this.#isInOtherApplication(setting, path))) return [];
      return haveSameKey(matches, (setting) => normaliseKey(setting.key)) ? matches : [];
    });
  }

  isSameService(path: string, otherPath: string): boolean {
    return this.getService(path) === this.getService(otherPath);
  }

  /**
   * Sets `configured` on each default topic name that the service's own configuration overrides with a
   * different name.
   */
  compareDefaults(path: string, names: readonly LocatedName[]): readonly LocatedName[] {
    return names.map((name) => {
      if (name.defaultOf === undefined) return name;
      const inService = this.#filterByService(path, this.#findByKey(name.defaultOf));
      const [firstSetting] = inService;
      const isSame = firstSetting === undefined || inService.some((setting) => setting.name === name.name);
      return isSame ? name : { ...name, configured: { name: firstSetting.name, path: firstSetting.path } };
    });
  }

  /**
   * Returns the settings with this key. An environment variable can be defined at any depth of a
   * configuration file, so only the last part of its key is compared.
   */
  #findByKey(key: string): readonly TopicSetting[] {
    const pattern = createKeyPattern(key);
    if (pattern !== undefined) return this.#all.filter((setting) => pattern.test(setting.key));
    const normalisedKey = normaliseKey(key);
    const index = /\[\d+\]/.exec(key)?.[0] ?? '';
    return (this.#bySuffix.get(normalisedKey) ?? []).filter(
      (setting) =>
        setting.key.includes(index) &&
        [setting.key, /[A-Z][A-Za-z\d]*_\w+$|(?<=\.)[A-Z\d]+$/.exec(setting.key)?.[0] ?? '']
          .map(normaliseKey)
          .includes(normalisedKey),
    );
  }

  /**
   * Looks up a key whose beginning is unknown, by matching its last parts. See `unknownPrefix` for the format
   * of such a key.
   */
  #lookUpSuffix(key: string, path: string): readonly TopicSetting[] {
    const [section = '', ...parts] = key.slice(unknownPrefix.length).split('.');
    const matches = this.#bySuffix.get(normaliseKey(parts.join(''))) ?? [];
    const inService = this.#filterByService(path, matches);
    const nearest = nearestFiles(
      path,
      this.#configuredServices.has(this.getService(path)) ? inService : matches,
    );
    const inSection = nearest.filter((setting) => normaliseKey(setting.key).includes(normaliseKey(section)));
    const bestMatches = inSection.length > 0 ? inSection : nearest;
    const isOneSetting = haveSameKey(
      bestMatches,
      (setting) => `${this.getService(setting.path)} ${normaliseKey(setting.key)}`,
    );
    return isOneSetting || haveSameKey(bestMatches, ({ name }) => name) ? bestMatches : [];
  }

  /** Returns true if `path` and the setting's `application.*` file are in different applications. */
  #isInOtherApplication(setting: TopicSetting, path: string): boolean {
    if (!/\/resources\/application[^/]*$/.test(setting.path)) return false;
    const folders = [setting.path, path].map((file) => this.#modules.findModule(file));
    return folders[0] !== folders[1] && folders.every((folder) => this.#modules.isApplication(folder));
  }

  #filterByService(path: string, settings: readonly TopicSetting[]): readonly TopicSetting[] {
    return settings.filter((setting) => this.isSameService(setting.path, path));
  }

  getService(path: string): string {
    return findEnclosingFolder(path, this.#projects);
  }
}

function getFileName({ path }: TopicSetting): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function haveSameKey(settings: readonly TopicSetting[], getKey: (setting: TopicSetting) => string): boolean {
  return new Set(settings.map(getKey)).size === 1;
}
