/**
 * Orders the documents of a Spring Boot application. From the lowest precedence: `@PropertySource`,
 * `bootstrap` files, the classpath, the working directory. A profile's file overrides the plain files of its
 * group, and an import overrides the importing document. Spring reads the plain files and their imports
 * before it activates profiles. The imports that profiles then add override the whole group. The first
 * resource on the classpath hides the others of that name.
 */
import { isTestPath, nearestFiles } from '../../../base/files/projectPaths.ts';
import { getValue, type SourceLine } from '../model/fact.ts';
import { expandProfileGroups, listProfiles, matchesProfiles } from './profiles.ts';
import { ServiceSettings, type SettingsDocument, type SettingsSources } from './serviceSettings.ts';
import { getBaseName, joinPath, type SettingsFiles } from './settingsFiles.ts';

export interface JvmApplication {
  readonly files: SettingsFiles;
  readonly folder: string;
  /** The resource folders, in the order of the classpath. */
  readonly classpath: readonly string[];
  readonly propertySources: readonly PropertySource[];
  readonly getBuildProperty: (name: string) => string | undefined;
}

export interface PropertySource extends SourceLine {
  /** Undefined if the annotation's value cannot be resolved. */
  readonly location: string | undefined;
}

export interface ProfiledSources extends SettingsSources {
  readonly declaredProfiles: ReadonlySet<string>;
}

/** The path of a file, or the line that imports a config server. */
type Resource = string | SourceLine;

/** The files of one location, from the lowest precedence. */
interface FileGroup {
  readonly plain: readonly Resource[];
  readonly profiled: readonly string[];
}

const noFiles: FileGroup = { plain: [], profiled: [] };

/** The last extension has the highest precedence. */
export const extensions = ['.yaml', '.yml', '.properties'];
/** Limits the recursion of the parser. */
const maxConditionLength = 500;
const maxFiles = 200;

/** @param profile replaces the profiles that the files activate */
export function readSpringSources(
  application: JvmApplication,
  environment: readonly SettingsDocument[],
  profile?: string,
): ProfiledSources {
  const { documents, declaredProfiles, getBuildProperty } = new SpringLoader(application, environment);
  const initial = new ServiceSettings({ documents, environment, getBuildProperty });
  const getList = (key: string) => splitList(getValue(initial.get(`spring.profiles.${key}`)));
  const included = documents.flatMap((document) => {
    const setting = document.get('spring.profiles.include');
    return splitList(setting && getValue(initial.expand(setting.text ?? '', setting.source)));
  });
  const defaults = included.length === 0 ? getList('default') : [];
  const selected = [splitList(profile), getList('active')].find((list) => list.length > 0) ?? defaults;
  const active = expandProfileGroups([...included, ...selected], (name) => getList(`group.${name}`));
  const loader = new SpringLoader(application, environment, [...active]);
  const isUnknown = profile === undefined && initial.get('spring.profiles.active')?.kind === 'unknown';
  const groups = [...initial.getBelow('spring.profiles.group').keys()].filter((key) => !key.includes('.'));
  return {
    ...loader,
    profiles: isUnknown ? 'unknown' : selected,
    activeProfiles: active,
    declaredProfiles: new Set([...declaredProfiles, ...loader.declaredProfiles, ...groups]),
  };
}

export function splitList(text: string | undefined): readonly string[] {
  return (text ?? '').split(/[,;]/).flatMap((item) => item.trim() || []);
}

class SpringLoader {
  readonly documents: SettingsDocument[] = [];
  readonly declaredProfiles = new Set<string>();
  readonly environment: readonly SettingsDocument[];
  readonly getBuildProperty: JvmApplication['getBuildProperty'];
  unreadable: SourceLine | undefined;
  readonly #application: JvmApplication;
  /** Undefined in the first pass, which reads only the documents that can activate profiles. */
  readonly #profiles: readonly string[] | undefined;
  readonly #loadedPaths = new Set<string>();
  #serverImport: { readonly position: number; readonly source: SourceLine } | undefined;

  constructor(
    application: JvmApplication,
    environment: readonly SettingsDocument[],
    profiles?: readonly string[],
  ) {
    this.#application = application;
    this.#profiles = profiles;
    this.environment = environment;
    this.getBuildProperty = application.getBuildProperty;
    this.#addGroup(application.classpath, ['bootstrap', 'config/bootstrap']);
    for (const roots of [application.classpath, [application.folder]])
      this.#addGroup(roots, ['application', 'config/application']);
    this.#addConfigServer();
    if (profiles === undefined) return;
    this.#insertAt(0, () => {
      for (const { location, ...source } of application.propertySources) {
        const name = location && getValue(this.#current.expand(location, source));
        const path = name && this.#locate(...this.#parseLocation(name, application.classpath));
        if (path) this.#addFile(path);
        else this.unreadable ??= source;
      }
    });
  }

  get #current(): ServiceSettings {
    return new ServiceSettings({ ...this, unreadable: undefined });
  }

  #insertAt(position: number, add: () => void): void {
    const { length } = this.documents;
    add();
    this.documents.splice(position, 0, ...this.documents.splice(length));
  }

  #locate(roots: readonly string[], name: string): string | undefined {
    return roots.map((root) => joinPath(root, name)).find((path) => this.#application.files.has(path));
  }

  #addGroup(roots: readonly string[], names: readonly string[]): void {
    for (const path of this.#addPlainFiles([this.#findGroup(roots, names)])) this.#addFile(path);
  }

  #findGroup(roots: readonly string[], names: readonly string[], endings = extensions): FileGroup {
    const { files } = this.#application;
    const siblings = roots.flatMap((root) => names.flatMap((name) => files.listEndings(`${root}/${name}`)));
    for (const rest of siblings)
      if (rest.startsWith('-')) this.declaredProfiles.add(rest.slice(1).replace(/\.\w+$/, ''));
    const findPaths = (suffix: string): readonly string[] => {
      const rests = endings.map((ending) => suffix + ending).filter((rest) => siblings.includes(rest));
      return names.flatMap((name) => rests.flatMap((rest) => this.#locate(roots, name + rest) ?? []));
    };
    const profiled = (this.#profiles ?? []).flatMap((profile) => findPaths(`-${profile}`));
    return { plain: findPaths(''), profiled };
  }

  /** Adds the plain files and their plain imports. Returns the files that depend on a profile, in order. */
  #addPlainFiles(groups: readonly FileGroup[]): readonly Resource[] {
    const deferred: Resource[] = groups.flatMap(({ profiled }) => profiled);
    for (const resource of groups.flatMap(({ plain }) => plain))
      for (const document of this.#readOnce(resource)) {
        const imports = this.#addDocument(document);
        if (getProfileCondition(document)) deferred.push(...imports.flatMap(listResources));
        else deferred.push(...this.#addPlainFiles(imports));
      }
    return deferred;
  }

  /** Adds a file that Spring reads when the profiles are known. Each import directly follows its document. */
  #addFile(resource: Resource): void {
    for (const document of this.#readOnce(resource))
      for (const imported of this.#addDocument(document).flatMap(listResources)) this.#addFile(imported);
  }

  /** Returns the active documents of a file, or none if it was read before. */
  #readOnce(resource: Resource): readonly SettingsDocument[] {
    if (typeof resource !== 'string') {
      // `#addConfigServer` inserts the documents here when the application's name is known.
      this.#serverImport = { position: this.documents.length, source: resource };
      return [];
    }
    if (this.#loadedPaths.has(resource)) return [];
    this.#loadedPaths.add(resource);
    if (this.#loadedPaths.size > maxFiles) {
      this.unreadable ??= { path: resource, line: 0 };
      return [];
    }
    return this.#application.files.read(resource).filter((document) => this.#isActive(document));
  }

  /** Returns the files that the document imports. */
  #addDocument(document: SettingsDocument): readonly FileGroup[] {
    this.documents.push(document);
    const imports = document.get('spring.config.import');
    if (imports === undefined) return [];
    // The text is hidden if it contains the login of a config server.
    const locations = splitList(imports.text ?? 'configserver:');
    return locations.map((location) => this.#findImport(location, imports.source));
  }

  #isActive(document: SettingsDocument): boolean {
    if (!/^(?:none)?$/i.test(document.get('spring.config.activate.oncloudplatform')?.text ?? ''))
      return false;
    const condition = getProfileCondition(document);
    if (!condition) return true;
    if (condition.length > maxConditionLength) return false;
    for (const profile of listProfiles(condition)) this.declaredProfiles.add(profile);
    return this.#profiles !== undefined && matchesProfiles(condition, new Set(this.#profiles));
  }

  #findImport(text: string, source: SourceLine): FileGroup {
    const location = getValue(this.#current.expand(text, source)) ?? text;
    if (location === '') return noFiles;
    if (location.includes('configserver:')) return { plain: [source], profiled: [] };
    const { classpath, folder } = this.#application;
    const [roots, name] = this.#parseLocation(location, [joinPath(source.path, '..'), ...classpath, folder]);
    const [, stem = name, extension = ''] = /^(.*[^/])(\.\w+)$/.exec(name) ?? [];
    const group = name.endsWith('/')
      ? this.#findGroup(roots, [`${name}application`])
      : this.#findGroup(roots, [stem], [extension]);
    const isOptionalFile = location.startsWith('optional:') && !name.includes(':');
    if (group.plain.length + group.profiled.length === 0 && !isOptionalFile) this.unreadable ??= source;
    return group;
  }

  #parseLocation(
    location: string,
    defaultRoots: readonly string[],
  ): [roots: readonly string[], name: string] {
    const { classpath, folder } = this.#application;
    const [, scheme, name = ''] = /^(?:optional:)?(?:(classpath\*?|file):)?([^[]*)/.exec(location) ?? [];
    if (scheme === undefined) return [defaultRoots, name];
    // An IDE starts the application in the root of the project.
    return [scheme === 'file' ? [folder, '.'] : classpath, name];
  }

  /** The server's folder is the one that has a file with the application's name. */
  #addConfigServer(): void {
    const { files, folder } = this.#application;
    const settings = this.#current;
    const source = this.#serverImport?.source ?? settings.list('spring.cloud.config.')[0]?.source;
    const hasBootstrap = [...this.#loadedPaths].some((path) => getBaseName(path).startsWith('bootstrap'));
    if (source === undefined && !hasBootstrap) return;
    if (getValue(settings.get('spring.cloud.config.enabled')) === 'false') return;
    if (settings.list('spring.cloud.config.server.').length > 0) return;
    const names = splitList(
      getValue(settings.get('spring.cloud.config.name') ?? settings.get('spring.application.name')),
    );
    const matches = files.paths.filter((path) => {
      const stem = /([^/]+)\.(?:ya?ml|properties)$/.exec(path)?.[1];
      if (!names.some((name) => `${stem}-`.startsWith(`${name}-`)) || isTestPath(path)) return false;
      // Kubernetes manifests, workflows, API descriptions and Compose files are also named after services.
      const keys = [...(files.read(path)[0]?.keys() ?? [])];
      return !keys.some((key) =>
        /^(?:apiversion|openapi|asyncapi|image\..*|.*\.(?:runson|image))$/.test(key),
      );
    });
    const nearest = nearestFiles(
      `${folder}/`,
      matches.map((path) => ({ path })),
    );
    const [root, ...others] = new Set(nearest.map(({ path }) => joinPath(path, '..')));
    if (root === undefined || others.length > 0) {
      this.unreadable ??= source;
      return;
    }
    // The server's own application file is not served.
    const shared = root.endsWith('src/main/resources') ? [] : ['application'];
    if (names.includes(getBaseName(root))) shared.unshift('../application');
    const position = this.#serverImport?.position ?? this.documents.length;
    this.#insertAt(position, () => this.#addGroup([root], [...shared, ...names]));
    // `order-history.yml` is not a profile of `order` if a module has that name.
    for (const profile of this.declaredProfiles)
      if (files.paths.some((path) => `/${path}`.includes(`/${names[0]}-${profile}/`)))
        this.declaredProfiles.delete(profile);
  }
}

function listResources({ plain, profiled }: FileGroup): readonly Resource[] {
  return [...plain, ...profiled];
}

function getProfileCondition(document: SettingsDocument): string | undefined {
  return (document.get('spring.config.activate.onprofile') ?? document.get('spring.profiles'))?.text;
}
