/**
 * The entry of `dist/settings.cjs`, which reads settings outside the scan's thread. Load it with `import()`.
 */
import { join } from 'node:path';
import { readSmallFileSync } from '../../base/files/readSmallFile.ts';
import { listPortFiles, maxPortFileBytes } from './files/listPortFiles.ts';
import { listPorts } from './settings/listPorts.ts';
import { readServiceSettings } from './settings/readServiceSettings.ts';
import { ServiceSettings } from './settings/serviceSettings.ts';
import { SettingsFiles } from './settings/settingsFiles.ts';

export { findIgnoredFiles } from './files/ignoreRules.ts';

/**
 * Returns the ports of all services, including those that do not use Kafka. It needs no scan.
 * @param paths the files to read, relative to `root`
 */
export function findConfiguredPorts(root: string, paths = listPortFiles(root)): readonly number[] {
  const read = (path: string): string => readSmallFileSync(join(root, path), maxPortFileBytes);
  const files = new SettingsFiles(paths, read);
  const modules = new Set(files.paths.flatMap((path) => /^(.*?)\/?src\/main\//.exec(path)?.[1] ?? []));
  return [
    ...[...modules].map((folder) => readServiceSettings(files, folder || '.')),
    // A port also counts if its file cannot be assigned to a service.
    ...files.paths.map(
      (path) => new ServiceSettings({ documents: files.read(path), hasShellDefaults: true }),
    ),
  ].flatMap(listPorts);
}
