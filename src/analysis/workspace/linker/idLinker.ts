/** Adds IDs to the uses and services of a folder. It examines only services that use a topic. */
import { basename, join, posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { readManifestName } from '../../scan/declaredNames.ts';
import type { FileAnalysis } from '../analysis/fileAnalysis.ts';
import { findConfiguredIds } from '../analysis/findConfiguredIds.ts';
import type { LocatedUse } from '../analysis/locatedName.ts';
import type { SourceFile } from '../analysis/sourceFile.ts';
import type { DeclaredIds } from '../model/ids.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { ServiceIdLinker } from './serviceIdLinker.ts';

interface ScannedFolder {
  readonly root: string;
  readonly build: BuildFiles;
  readonly files: readonly SourceFile[];
  readonly results: ReadonlyMap<SourceFile, FileAnalysis>;
  readonly modules: ModuleGraph;
  readonly getSettings: (serviceFolder: string) => ServiceSettings;
}

const maxConfigFilesPerService = 60;
const configPath = /(?:^|\/)(?:\.env[^/]*|appsettings[^/]*\.json)$|\.(?:ya?ml|properties|toml|ini|conf|env)$/;
/** Such files configure several services. */
const deploymentPath = /compose[^/]*$|(?:^|\/)(?:k8s|kubernetes|helm|charts|deploy\w*|\.github)\//;

export class IdLinker {
  readonly #folder: ScannedFolder;
  readonly #filesByModule = new Map<string, SourceFile[]>();
  readonly #services = new Map<string, ServiceIdLinker>();

  constructor(folder: ScannedFolder) {
    this.#folder = folder;
    for (const file of folder.files) {
      const { path } = file;
      const mayHaveIds = file.isProgram()
        ? folder.results.get(file)?.ids
        : configPath.test(path) && !deploymentPath.test(path);
      if (mayHaveIds && !isTestPath(path)) addTo(this.#filesByModule, folder.modules.findModule(path), file);
    }
  }

  /** @param analysis the analysis of the file that contains the uses */
  linkUses(uses: readonly LocatedUse[], analysis: FileAnalysis): readonly LocatedUse[] {
    if (uses.length === 0) return uses;
    const clients = indexByLine(analysis.ids?.clients ?? []);
    const settings = indexByLine(analysis.settings);
    const sourceUses = indexByLine(analysis.uses);
    return uses.map((use) => {
      const { role, path, line } = use;
      if (role === undefined || isTestPath(path)) return use;
      const service = this.#getService(use.serviceFolder);
      const client = { ...clients.get(line), path, line };
      if (role === 'writes') {
        const clientId = service.findClientId(client);
        return clientId === undefined ? use : { ...use, clientId };
      }
      const topicKey = settings.get(line)?.key ?? sourceUses.get(line)?.setting ?? '';
      const listener: LocatedUse = {
        ...use,
        groupId: service.findGroupId(client, topicKey) ?? { kind: 'unknown' },
      };
      return service.neverAcknowledges(client) ? { ...listener, neverAcknowledges: true } : listener;
    });
  }

  /** @param uses the results of `linkUses` */
  listIds(folder: string, uses: readonly LocatedUse[]): DeclaredIds {
    const own = uses.filter(({ serviceFolder, path }) => serviceFolder === folder && !isTestPath(path));
    if (own.length === 0) return { groupIds: [], clientIds: [], transactionalIds: [] };
    return this.#getService(folder).list(own.flatMap((use) => use.groupId ?? []));
  }

  #getService(folder: string): ServiceIdLinker {
    const cached = this.#services.get(folder);
    if (cached !== undefined) return cached;
    const { modules, results, getSettings } = this.#folder;
    const files = [folder, ...modules.listLibraries(folder)].flatMap(
      (module) => this.#filesByModule.get(module) ?? [],
    );
    const programs = files.map((file) => ({ path: file.path, ...results.get(file)?.ids }));
    const configs = files.filter((file) => file.language === undefined).slice(0, maxConfigFilesPerService);
    for (const file of configs) file.record.configuredIds ??= findConfiguredIds(file.path, file.readText());
    const service = new ServiceIdLinker({
      settings: getSettings(folder),
      declarations: programs.flatMap(({ path, declarations = [] }) =>
        declarations.map((id) => ({ ...id, path })),
      ),
      factories: programs.flatMap(({ path, factories = [] }) => factories.map((bean) => ({ ...bean, path }))),
      configured: configs.flatMap(({ record }) => record.configuredIds ?? []),
      readArtifactName: () => readQuarkusArtifact(this.#folder, folder),
    });
    this.#services.set(folder, service);
    return service;
  }
}

/** Returns the first item of each line. */
function indexByLine<Item extends { readonly line: number }>(items: readonly Item[]): Map<number, Item> {
  return new Map(items.toReversed().map((item) => [item.line, item]));
}

/** Other implementations of Reactive Messaging generate a random group. */
function readQuarkusArtifact({ root, build }: ScannedFolder, folder: string): string | undefined {
  if (!build.readJvmBuild(folder).includes('quarkus')) return undefined;
  const read = (name: string) => build.read(posix.join(folder, name));
  if (build.has(folder, 'pom.xml')) return readManifestName('pom.xml', () => read('pom.xml'));
  const settings = read('settings.gradle') || read('settings.gradle.kts');
  return /rootProject\.name\s*=\s*["']([^"']+)/.exec(settings)?.[1] ?? basename(join(root, folder));
}
