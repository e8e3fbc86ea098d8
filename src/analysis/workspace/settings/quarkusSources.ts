/**
 * Orders the documents of a Quarkus or MicroProfile application. Its development mode uses the profile `dev`.
 */
import { relaxKey } from '../../../base/settings/settingKeys.ts';
import { getValue } from '../model/fact.ts';
import { ServiceSettings, type Setting, type SettingsDocument } from './serviceSettings.ts';
import { joinPath } from './settingsFiles.ts';
import { extensions, type JvmApplication, type ProfiledSources, splitList } from './springSources.ts';

export function readQuarkusSources(
  { files, folder, classpath, getBuildProperty }: JvmApplication,
  variables: readonly SettingsDocument[],
  selectedProfile?: string,
): ProfiledSources {
  const read = (...parts: string[]) => files.read(joinPath(...parts));
  const roots = [folder, ...classpath.toReversed(), joinPath(folder, 'config')];
  // Unlike Spring, Quarkus merges the files of all libraries, and YAML overrides properties.
  const readAll = (names: readonly string[]) => [
    ...roots.flatMap((root) => read(root, 'META-INF/microprofile-config.properties')),
    ...roots.flatMap((root) =>
      extensions.toReversed().flatMap((extension) => names.flatMap((name) => read(root, name + extension))),
    ),
  ];
  const environment = [...read(folder, '.env'), ...variables];
  const initial = new ServiceSettings({ documents: readAll(['application']), environment, getBuildProperty });
  const configured = initial.get('quarkus.profile');
  const isUnknown = selectedProfile === undefined && configured?.kind === 'unknown';
  const profiles = splitList(selectedProfile ?? getValue(configured) ?? 'dev');
  const endings = isUnknown ? roots.flatMap((root) => files.listEndings(joinPath(root, 'application-'))) : [];
  const declaredProfiles = new Set(['prod', ...endings.map((ending) => ending.replace(/\.\w+$/, ''))]);
  const documents = readAll(['application', ...profiles.map((name) => `application-${name}`)]).map(
    (document) => {
      if (document.unreadable) return document;
      const selected = new Map<string, Setting>([...document].filter(([key]) => !key.startsWith('%')));
      for (const setting of document.values()) {
        const [, names, key = ''] = /^%([^.]+)\.(.*)/.exec(setting.key) ?? [];
        for (const name of splitList(names)) {
          declaredProfiles.add(name);
          if (profiles.includes(name)) selected.set(relaxKey(key), { ...setting, key });
        }
      }
      return selected;
    },
  );
  return {
    documents,
    environment,
    profiles: isUnknown ? 'unknown' : [],
    declaredProfiles,
    getBuildProperty,
  };
}
