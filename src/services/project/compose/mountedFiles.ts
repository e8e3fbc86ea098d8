/** Reads the configuration files that a service mounts from the project. */
import { basename } from 'node:path';
import { listFiles } from '../../../base/files/listFiles.ts';
import type { ComposeService } from './composeService.ts';
import type { ProjectFolder } from './projectFolder.ts';

const maxFilesPerService = 50;
const searchOptions = { maxDepth: 2, maxFolders: 3_000 };
const configFileName = /\.(?:ya?ml|json|properties|conf|config|cfg|ini|toml|xml|env|jaas|sql|template)$/;

/** Returns the texts without comment lines. Files that cannot be read are skipped. */
export function readMountedFiles({ mounts }: ComposeService, project: ProjectFolder): readonly string[] {
  // A mount of the whole project contains source code and the settings of other environments.
  const sources = [...mounts.values()].filter((path) => !/^(?:$|\.\.(?:\/|$))/.test(project.relative(path)));
  return sources
    .flatMap(listConfigFiles)
    .filter((path) => !basename(path).includes('compose'))
    .slice(0, maxFilesPerService)
    .map((path) => (project.tryRead(path, new Set()) ?? '').replace(/^[ \t]*(?:#|\/\/).*/gm, ''));
}

function listConfigFiles(path: string): readonly string[] {
  const files = listFiles(path, searchOptions);
  // A mount of a single file has no entries.
  return files.length === 0 ? [path] : files.filter((file) => configFileName.test(file));
}
