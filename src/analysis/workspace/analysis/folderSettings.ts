/** Reads the settings of a scan's services on demand. */
import { join } from 'node:path';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { readSmallFileSync } from '../../../base/files/readSmallFile.ts';
import { findPropertySources } from '../../scan/payload/jvm/serviceConfig.ts';
import type { StatedService } from '../model/servicesFile.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import { readServiceSettings } from '../settings/readServiceSettings.ts';
import { ServiceSettings } from '../settings/serviceSettings.ts';
import { type ParsedSettings, SettingsFiles } from '../settings/settingsFiles.ts';
import type { PropertySource } from '../settings/springSources.ts';
import type { Grammars } from './grammars.ts';
import { readSources } from './payloadWorkspace.ts';
import { maxFileBytes, type SourceFile } from './sourceFile.ts';

export class FolderSettings {
  readonly files: SettingsFiles;
  readonly modules: ModuleGraph;
  /** The profiles that the user has selected, by service folder. */
  readonly profiles: ReadonlyMap<string, readonly string[]>;
  readonly #sources: readonly SourceFile[];
  readonly #services = new Map<string, ServiceSettings>();

  constructor(
    folder: string,
    files: readonly SourceFile[],
    modules: ModuleGraph,
    parsed: ParsedSettings,
    services: readonly StatedService[] = [],
  ) {
    this.profiles = new Map(
      services.toReversed().flatMap(({ folder, profiles }) => (profiles ? [[folder, profiles]] : [])),
    );
    const paths = files.flatMap((file) => (file.language ? [] : file.path));
    this.files = new SettingsFiles(
      paths,
      (path) => readSmallFileSync(join(folder, path), maxFileBytes),
      parsed,
    );
    this.modules = modules;
    this.#sources = files.filter(({ record }) => record.propertySources?.length);
  }

  readonly getSettings = (serviceFolder: string): ServiceSettings => {
    const settings =
      this.#services.get(serviceFolder) ?? this.#read(serviceFolder, this.profiles.get(serviceFolder));
    this.#services.set(serviceFolder, settings);
    return settings;
  };

  /**
   * Returns the settings that can apply to a file, the most likely first. The last is the file on its own.
   */
  listCandidates(path: string): readonly ServiceSettings[] {
    const services = this.modules.findServices(path).map(this.getSettings);
    const own = new ServiceSettings({ documents: this.files.read(path) });
    return [...services, ...services.flatMap(({ variants }) => variants), own];
  }

  /** Returns the settings of a service, with a file's text in an editor. */
  readWithText(path: string, text: string, service = this.modules.findOwner(path)): ServiceSettings {
    return this.#read(service, this.profiles.get(service), this.files.withText(path, text));
  }

  /** Ignores the selected profiles, so that each profile is a variant. */
  readWithoutSelection(service: string): ServiceSettings {
    return this.profiles.has(service) ? this.#read(service, undefined) : this.getSettings(service);
  }

  #read(folder: string, profiles: readonly string[] | undefined, files = this.files): ServiceSettings {
    const libraries = this.modules.listLibraries(folder);
    const propertySources = this.#sources
      .filter(({ path }) => [folder, ...libraries].includes(this.modules.findModule(path)))
      .flatMap(({ record }) => record.propertySources ?? []);
    return readServiceSettings(files, folder, libraries, propertySources, profiles);
  }
}

/** Fills in `FileRecord.propertySources`. It may have to load a grammar, so it cannot be done on demand. */
export async function readPropertySources(files: readonly SourceFile[], grammars: Grammars): Promise<void> {
  for (const file of files) {
    const { path, record } = file;
    if (!record.hasPropertySource || isTestPath(path)) continue;
    // A location that is not a literal may come from another file, which can have changed.
    const isLiteral = ({ location }: PropertySource) => file.readText().includes(`"${location}"`);
    if (record.propertySources?.every(isLiteral)) continue;
    record.propertySources = await readSources({ files, projects: [] }, grammars, (workspace) =>
      findPropertySources(path, workspace),
    );
  }
}
