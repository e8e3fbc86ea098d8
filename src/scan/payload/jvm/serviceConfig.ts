/** Reads the configuration files of the Maven or Gradle module that contains a file. */
import { relaxKey } from '../../../base/clientConfig.ts';
import { type ConfigSetting, listSettings } from '../../text/configTree.ts';
import { parsePropertiesTree } from '../../text/properties.ts';
import { parseYamlTrees } from '../../text/yamlTree.ts';
import type { SourceWorkspace } from '../payloadType.ts';
import { listValues } from './annotations.ts';
import { ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { type JvmClass, listClasses } from './jvmClass.ts';

export const configFilePattern = /\.(?:ya?ml|properties)$/;
const applicationFilePattern =
  /(?:^|\/)(?:application|bootstrap|microprofile-config)(?:-[^/]+)?\.(?:ya?ml|properties)$/;
const profilePattern = /(?:application|bootstrap)-([^/]+)\.\w+$/;
const testPattern = /(?:^|\/)src\/(?:test|it|\w+Test)\//;
const maxConfigFiles = 20;

export class ServiceConfig {
  readonly index: ClassIndex;
  /** The profile in the name of the file with the topic, such as `dev` in `application-dev.yml`. */
  readonly profile: string | undefined;
  readonly #origin: string;
  readonly #module: string;
  /** The values by relaxed key. The first file and document that sets a key wins. */
  readonly #values = new Map<string, string>();
  readonly #paths = new Set<string>();

  constructor(index: ClassIndex, origin: string) {
    this.index = index;
    this.profile = profilePattern.exec(origin)?.[1];
    this.#origin = origin;
    this.#module = this.#findModule(origin);
    if (configFilePattern.test(origin)) this.#addFile(origin);
    // The active profile is often set outside the files, so profiles fill in what the default omits, unless
    // the topic's own file is a profile.
    const paths = index.workspace
      .findFiles(origin, applicationFilePattern)
      .filter((path) => this.contains(path) && (this.profile === undefined || !profilePattern.test(path)));
    const isProfile = (path: string): number => Number(profilePattern.test(path));
    for (const path of paths.toSorted((a, b) => isProfile(a) - isProfile(b))) this.#addFile(path);
    for (const name of this.#listSharedFileNames()) {
      const [path] = index.workspace.findFiles(origin, new RegExp(`(?:^|/)${name}\\.(?:ya?ml|properties)$`));
      if (path !== undefined) this.#addFile(path);
    }
  }

  /** Returns true for a file of the same module. Test files count only for a site in a test. */
  contains(path: string): boolean {
    return this.#findModule(path) === this.#module && (!isTestFile(path) || isTestFile(this.#origin));
  }

  /** Returns the classes of the module in the files that contain an identifier and match a pattern. */
  findClasses(identifier: string, textPattern: RegExp): readonly JvmClass[] {
    return this.index.findFiles(identifier, textPattern, (path) => this.contains(path)).flatMap(listClasses);
  }

  get(key: string): string | undefined {
    const value = this.#values.get(relaxKey(key));
    return value === undefined ? undefined : this.expand(value);
  }

  /** Returns the settings below the prefixes, without the prefix. A later prefix overrides an earlier one. */
  getBelow(prefixes: readonly string[]): Map<string, string> {
    const found = new Map<string, string>();
    for (const prefix of prefixes.map((text) => `${relaxKey(text)}.`))
      for (const [key, value] of this.#values)
        if (key.startsWith(prefix)) found.set(key.slice(prefix.length), this.expand(value));
    return found;
  }

  /** Replaces each placeholder with its setting or its default. An unknown placeholder remains. */
  expand(text: string): string {
    return text.replaceAll(
      /\$\{([^{}:]+)(?::([^{}]*))?\}/g,
      (placeholder, key: string, fallback?: string) =>
        this.#values.get(relaxKey(key)) ?? fallback ?? placeholder,
    );
  }

  #findModule(path: string): string {
    const folders = this.index.workspace.projects.filter((folder) => path.startsWith(`${folder}/`));
    return folders.reduce((longest, folder) => (folder.length > longest.length ? folder : longest), '');
  }

  #addFile(path: string): void {
    if (this.#paths.has(path) || this.#paths.size >= maxConfigFiles) return;
    this.#paths.add(path);
    for (const settings of readConfigDocuments(path, this.index.workspace.read(path) ?? '')) {
      const document = new Map<string, string>();
      for (const { path: keyParts, text } of settings) {
        const originalKey = keyParts.join('.');
        if (originalKey.startsWith('%test.')) continue;
        const key = relaxKey(originalKey);
        // The items of a list have the same key.
        const items = path.endsWith('.properties') ? undefined : document.get(key);
        document.set(key, items === undefined ? text.value.trim() : `${items},${text.value.trim()}`);
      }
      for (const [key, value] of document) if (!this.#values.has(key)) this.#values.set(key, value);
    }
  }

  /** Returns the files of `@PropertySource`, and the file that a config server has for this application. */
  #listSharedFileNames(): readonly string[] {
    const locations = this.findClasses('PropertySource', /@PropertySource/).flatMap((owner) =>
      owner.annotations
        .filter(({ name }) => name === 'PropertySource')
        .flatMap((annotation) => listValues(annotation, 'value'))
        .map((node) => evaluateText(node, owner, this.index)),
    );
    const imports = this.get('spring.config.import')?.split(',') ?? [];
    const fileNames = [...locations, ...imports].map(
      (location) => /([\w-]+)\.\w+$/.exec(location ?? '')?.[1],
    );
    return [...fileNames, this.get('spring.application.name')].flatMap((name) =>
      name !== undefined && /^[\w-]+$/.test(name) && name !== 'application' ? name : [],
    );
  }
}

/** Returns the locations in a file's `@PropertySource` annotations. An unresolved one is undefined. */
export function findPropertySources(path: string, workspace: SourceWorkspace) {
  const index = new ClassIndex(workspace, path);
  return [index.readFile(path) ?? []]
    .flat()
    .flatMap(listClasses)
    .flatMap((owner) =>
      owner.annotations
        .filter(({ name }) => /^PropertySources?$/.test(name))
        .flatMap((annotation) => listValues(annotation, 'value'))
        .map((node) => ({ ...index.locate(owner, node), location: evaluateText(node, owner, index) })),
    );
}

export function isTestFile(path: string): boolean {
  return testPattern.test(path);
}

export function readConfigDocuments(path: string, text: string): readonly (readonly ConfigSetting[])[] {
  const trees = path.endsWith('.properties') ? [parsePropertiesTree(text)] : parseYamlTrees(text);
  return trees.map((tree) => listSettings(tree));
}
