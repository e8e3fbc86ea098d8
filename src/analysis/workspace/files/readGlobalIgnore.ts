/** Reads Git's global ignore file, which is `core.excludesFile` or else `~/.config/git/ignore`. */
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { readSmallFile } from '../../../base/files/readSmallFile.ts';

/** Configuration files can include each other in a cycle. */
const maxConfigFiles = 32;

export async function readGlobalIgnore(workTree: string, repositoryConfig: string): Promise<string> {
  const { XDG_CONFIG_HOME, GIT_CONFIG_GLOBAL } = process.env;
  const gitHome = join(XDG_CONFIG_HOME || join(homedir(), '.config'), 'git');
  const userConfigs =
    GIT_CONFIG_GLOBAL === undefined
      ? [join(gitHome, 'config'), join(homedir(), '.gitconfig')]
      : [GIT_CONFIG_GLOBAL];
  let ignoreFile = join(gitHome, 'ignore');
  let fileCount = 0;
  const readConfig = async (file: string): Promise<void> => {
    fileCount += 1;
    if (fileCount > maxConfigFiles) return;
    for (const [key, value] of parseConfig(await readSmallFile(file))) {
      if (key === 'core.excludesfile') ignoreFile = resolvePath(workTree, value);
      if (key === 'include.path') await readConfig(resolvePath(dirname(file), value));
    }
  };
  for (const file of [...userConfigs, repositoryConfig]) await readConfig(file);
  return await readSmallFile(ignoreFile);
}

/** Yields the keys in lowercase, and the values without quotes and comments. */
function* parseConfig(text: string): Generator<readonly [key: string, value: string]> {
  let section = '';
  for (const line of text.split('\n')) {
    section = /^\s*\[([^\]]*)\]/.exec(line)?.[1] ?? section;
    const [, key, value = ''] = /^\s*(?:\[[^\]]*\]\s*)?(\w+)\s*=((?:"[^"]*"|[^"#;])*)/.exec(line) ?? [];
    if (key !== undefined) yield [`${section}.${key}`.toLowerCase(), value.trim().replace(/\\(.)|"/g, '$1')];
  }
}

function resolvePath(folder: string, path: string): string {
  return path.startsWith('~/') ? join(homedir(), path.slice(2)) : resolve(folder, path);
}
