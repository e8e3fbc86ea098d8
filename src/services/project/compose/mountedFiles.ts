/** Reads the configuration files that a service mounts from the project. */
import { basename } from 'node:path';
import { listFiles } from '../../../base/files/listFiles.ts';
import type { ComposeService } from './composeService.ts';
import type { ProjectFolder } from './projectFolder.ts';

const maxFilesPerService = 50;
const searchOptions = { maxDepth: 2, maxFolders: 3_000 };
const configFileName = /\.(?:ya?ml|json|properties|conf|config|cfg|ini|toml|xml|env|jaas|sql|template)$/;

/** Returns the text without comment lines. A file that cannot be read has an empty text. */
export function readMountedFile(path: string, project: ProjectFolder): string {
  return (project.tryRead(path, new Set()) ?? '').replace(/^[ \t]*(?:#|\/\/).*/gm, '');
}

/** Returns absolute paths. */
export function listMountedFiles({ mounts }: ComposeService, project: ProjectFolder): readonly string[] {
  // A mount of the whole project contains source code and the settings of other environments.
  const sources = [...mounts.values()].filter((path) => !/^(?:$|\.\.(?:\/|$))/.test(project.relative(path)));
  return sources
    .flatMap(listConfigFiles)
    .filter((path) => !basename(path).includes('compose'))
    .slice(0, maxFilesPerService);
}

function listConfigFiles(path: string): readonly string[] {
  const files = listFiles(path, searchOptions);
  // A mount of a single file has no entries.
  return files.length === 0 ? [path] : files.filter((file) => configFileName.test(file));
}
