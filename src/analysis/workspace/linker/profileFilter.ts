/**
 * Removes the lines that have no effect with the profiles that the user has selected: the settings of other
 * profiles, overridden settings, and beans with another `@Profile`. A line stays if any service may use it.
 */
import { isComposePath, isTestPath } from '../../../base/files/projectPaths.ts';
import type { FileAnalysis } from '../analysis/fileAnalysis.ts';
import type { FolderSettings } from '../analysis/folderSettings.ts';
import type { Grammars } from '../analysis/grammars.ts';
import type { SourceFile } from '../analysis/sourceFile.ts';
import type { StatedService } from '../model/servicesFile.ts';
import { evaluateCondition } from '../modules/evaluateCondition.ts';
import { type JvmMember, listValues, readJvmMembers } from '../modules/jvmMembers.ts';
import { listProfiles } from '../settings/profiles.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';

type LineFilter = (item: { readonly line: number }) => boolean;

const profileFile = /src\/main\/resources\/(?:config\/)?(?:application|bootstrap)-[^/]+$/;

export class ProfileFilter {
  readonly #settings: FolderSettings;
  readonly #grammars: Grammars;
  readonly #savedFilters = new Map<string, LineFilter | undefined>();
  /** The files that each service loads with any of its profiles. */
  readonly #loadedPaths = new Map<string, ReadonlySet<string>>();
  /** The service and name of each profile in a `@Profile`. */
  readonly #beanProfiles = new Set<string>();

  constructor(settings: FolderSettings, grammars: Grammars) {
    this.#settings = settings;
    this.#grammars = grammars;
  }

  /** Reads the saved files. The other methods do not filter a saved file that is not among them. */
  async prepare(files: readonly SourceFile[]): Promise<void> {
    if (this.#settings.profiles.size === 0) return;
    for (const file of files) {
      const grammar = findJvmGrammar(file.path);
      if (grammar !== undefined) await this.#grammars.load(grammar);
      this.#savedFilters.set(file.path, this.#createFilter(file.path, grammar && file.readText()));
    }
  }

  /** @param text the text in an editor, which replaces the saved one */
  getFilter(path: string, text?: string): LineFilter | undefined {
    return text === undefined ? this.#savedFilters.get(path) : this.#createFilter(path, text);
  }

  filterAnalysis(path: string, analysis: FileAnalysis, text?: string): FileAnalysis {
    const isActive = this.getFilter(path, text);
    if (isActive === undefined) return analysis;
    return {
      ...analysis,
      names: analysis.names.filter(isActive),
      uses: analysis.uses.filter(isActive),
      settings: analysis.settings.filter(isActive),
      declarations: analysis.declarations.filter(isActive),
    };
  }

  /** Reports the selected profiles without a known effect. Each message starts with the line number. */
  describeUnknownProfiles({ folder, line, profiles = [] }: StatedService): readonly string[] {
    if (!this.#settings.profiles.has(folder)) return [];
    const settings = this.#settings.getSettings(folder);
    if (!settings.isComplete) return [];
    const paths = [...new Set(settings.list().map(({ source }) => source.path))];
    const isKnown = (name: string): boolean =>
      name === 'default' ||
      settings.declaresProfile(name) ||
      this.#beanProfiles.has(`${folder} ${name}`) ||
      paths.some((path) => path.includes(`-${name}.`));
    return profiles
      .filter((name) => !isKnown(name))
      .map(
        (name) =>
          `${line + 1}: No settings or Kafka beans of "${folder}" have the profile "${name}". Correct the name or remove it.`,
      );
  }

  #createFilter(path: string, text: string | undefined): LineFilter | undefined {
    if (this.#settings.profiles.size === 0 || isComposePath(path)) return undefined;
    if (/\.(?:ya?ml|properties)$/.test(path)) return this.#filterSettings(path, text);
    return text?.includes('@Profile') && !isTestPath(path) ? this.#filterBeans(path, text) : undefined;
  }

  #filterBeans(path: string, text: string): LineFilter | undefined {
    const { modules, profiles, getSettings } = this.#settings;
    const grammar = findJvmGrammar(path);
    const services = modules.findServices(path);
    if (grammar === undefined || !services.some((service) => profiles.has(service))) return undefined;
    const isInactive = ({ annotations }: JvmMember): boolean => {
      const profile = annotations.find(({ name }) => name === 'Profile');
      if (profile === undefined) return false;
      for (const name of listProfiles(listValues(profile, 'value').join()))
        for (const service of services) this.#beanProfiles.add(`${service} ${name}`);
      return services.every(
        (service) =>
          profiles.has(service) && evaluateCondition(profile, () => getSettings(service)) === 'inactive',
      );
    };
    try {
      const inactive = readJvmMembers(path, this.#grammars.parseLoaded(grammar, text)).filter(isInactive);
      return ({ line }) => !inactive.some(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
    } catch {
      // The analysis reports a file that cannot be parsed.
      return undefined;
    }
  }

  #filterSettings(path: string, text: string | undefined): LineFilter | undefined {
    const { modules, profiles, files, getSettings } = this.#settings;
    const services = [...profiles.keys()].filter((service) => this.#mayLoad(service, path));
    if (services.length === 0) return undefined;
    const others = services.includes(modules.findModule(path))
      ? modules.findServices(path)
      : modules.folders.filter((folder) => modules.isApplication(folder));
    if (others.some((service) => !profiles.has(service) && this.#mayLoad(service, path))) return undefined;
    const documents = (text === undefined ? files : files.withText(path, text)).read(path);
    if (documents.some(({ unreadable }) => unreadable)) return undefined;
    const read = (service: string): ServiceSettings =>
      text === undefined ? getSettings(service) : this.#settings.readWithText(path, text, service);
    const effective = services.flatMap((service) => read(service).listEffective(path));
    const activeLines = new Set(effective.map(({ source }) => source.line));
    const starts = documents
      .flatMap((document) => [...document.values()].map(({ source }) => source.line))
      .sort((a, b) => a - b);
    return ({ line }) => {
      // A value can span several lines.
      const start = starts.findLast((candidate) => candidate <= line);
      return start === undefined || activeLines.has(start);
    };
  }

  #mayLoad(service: string, path: string): boolean {
    let paths = this.#loadedPaths.get(service);
    if (paths === undefined) {
      const unselected = this.#settings.readWithoutSelection(service);
      const all = [this.#settings.getSettings(service), unselected, ...unselected.variants];
      paths = new Set(all.flatMap((settings) => settings.list()).map(({ source }) => source.path));
      this.#loadedPaths.set(service, paths);
    }
    if (paths.has(path)) return true;
    // The variants omit some profiles, such as `test`.
    return profileFile.test(path) && this.#settings.modules.findServices(path).includes(service);
  }
}

function findJvmGrammar(path: string): 'java' | 'kotlin' | undefined {
  if (path.endsWith('.java')) return 'java';
  return path.endsWith('.kt') ? 'kotlin' : undefined;
}
