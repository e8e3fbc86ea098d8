/** Finds the main classes of JVM services, so that a running program can be matched with its service. */
import { posix } from 'node:path';
import type { Service } from '../model/service.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import { groupSources, type ModuleSource, mentions } from '../modules/moduleSources.ts';

export function addMainClasses(
  services: readonly Service[],
  modules: ModuleGraph,
  files: readonly ModuleSource[],
): readonly Service[] {
  const mainFiles = files.filter((file) => /\.(?:java|kt)$/.test(file.path) && mentions(file, ['main(']));
  const folders = new Set([...modules.folders, ...services.map(({ folder }) => folder)]);
  const listSources = groupSources(mainFiles, folders);
  return services.map((service) => {
    const mainClasses = listSources(service.folder).flatMap(listClassNames);
    return mainClasses.length === 0 ? service : { ...service, mainClasses };
  });
}

/** Kotlin compiles a top-level `main` function of `App.kt` into the class `AppKt`. */
function listClassNames({ path, index }: ModuleSource): readonly string[] {
  const { name, ext } = posix.parse(path);
  const packageName = index.outline?.package;
  const className = packageName ? `${packageName}.${name}` : name;
  return ext === '.kt' ? [className, `${className}Kt`] : [className];
}
