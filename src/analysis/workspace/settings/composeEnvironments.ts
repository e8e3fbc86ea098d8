/** Reads the variables that Compose files pass to the services that are built from the workspace. */

import { addTo } from '../../../base/collections/multimap.ts';
import { relaxKey } from '../../../base/settings/settingKeys.ts';
import { getValue } from '../model/fact.ts';
import { ServiceSettings, type Setting, type SettingsDocument } from './serviceSettings.ts';
import { hideSecret } from './settingsFile.ts';
import { getBaseName, joinPath, type SettingsFiles } from './settingsFiles.ts';

/** Returns one environment per container of the service. */
export function readComposeEnvironments(files: SettingsFiles, folder: string): readonly SettingsDocument[] {
  return files.composePaths.flatMap((path) => {
    const containers = new Map<string, Setting[]>();
    for (const setting of files.read(path)[0]?.values() ?? []) {
      const [, name, key = ''] =
        /^services\.(.+?)\.((?:build|environment|env_file)\b.*)/.exec(setting.key) ?? [];
      if (name !== undefined) addTo(containers, name, { ...setting, key });
    }
    return [...containers].flatMap(([name, settings]) => {
      const getText = (key: string) => settings.find((setting) => setting.key === key)?.text;
      const context = getText('build') ?? getText('build.context');
      const root = joinPath(path, '..', context ?? '.');
      const dockerFolder = joinPath(root, getText('build.dockerfile') ?? 'Dockerfile', '..');
      const isBuilt = context !== undefined && [root, dockerFolder].includes(folder);
      const isNamed = relaxKey(name) === relaxKey(getBaseName(folder));
      return isBuilt || isNamed ? [readEnvironment(files, joinPath(path, '..'), settings)] : [];
    });
  });
}

function readEnvironment(
  files: SettingsFiles,
  folder: string,
  settings: readonly Setting[],
): SettingsDocument {
  const read = (name: string) => files.read(joinPath(folder, name));
  const variables = new ServiceSettings({ documents: read('.env'), hasShellDefaults: true });
  const envFiles = settings.flatMap(({ key, text = '' }) => (key.startsWith('env_file') ? read(text) : []));
  const environment = new Map(envFiles.flatMap((document) => [...document]));
  for (const { key: path, text: item, source } of settings) {
    if (!path.startsWith('environment.') || item === undefined) continue;
    const assignment = /\.\d+$/.test(path) ? item : `${path.slice('environment.'.length)}=${item}`;
    const [, key = '', raw] = /^([^=]*)=?(.*)/s.exec(assignment) ?? [];
    const value = getValue(variables.expand((raw || `$${key}`).replace(/\$(\w+)/g, '$${$1}'), source));
    environment.set(relaxKey(key), { key, text: value && hideSecret(key, value), source });
  }
  return environment;
}
