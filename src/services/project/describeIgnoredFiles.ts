/** Finds the files in `.eddy` that look like the cluster file but have another name. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { clusterFilePath } from './clusterFile.ts';

/** It does not match names such as `cluster.ci.json`, which are meant for `--file`. */
const similarName = /^clusters?(?:\.(?:json[c5]?|ya?ml|toml|properties|txt)){0,2}$/i;

/** Returns one warning for each such file in the project's folder. */
export function describeIgnoredFiles(root: string, l10n: Localizer = englishLocalizer): readonly string[] {
  const path = join(root, clusterFilePath);
  const names = listNames(dirname(path)).filter((name) => similarName.test(name));
  // A file system that ignores case also opens `Cluster.json`.
  const usedName = names.includes(basename(path))
    ? basename(path)
    : names.find((name) => name.toLowerCase() === basename(path) && existsSync(path));
  return names
    .filter((name) => name !== usedName)
    .map((name) =>
      l10n.t(
        '{0} is ignored. The cluster file must be named {1} and contain JSON, which can have comments.',
        join(dirname(path), name),
        basename(path),
      ),
    );
}

function listNames(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
