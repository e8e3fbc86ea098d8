/** Suggests the formats and headers of a topic from the serializers that its services configure. */
import { isTestPath } from '../../../base/files/projectPaths.ts';
import type {
  ConfiguredSerializers,
  DeclaredPayload,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { chooseSerializers } from '../settings/chooseSerializers.ts';
import { readSerializerSettings } from '../settings/serializerSettings.ts';
import { ServiceSettings } from '../settings/serviceSettings.ts';
import type { FolderSettings } from './folderSettings.ts';
import type { LocatedUse } from './locatedName.ts';

/** Plain Kafka clients load such files in their code. */
const clientFile = /(?:client|kafka|consumer|producer|streams)[^/]*\.properties$/;
const maxServices = 50;

export function findTopicSerializers(
  topic: string,
  allUses: readonly LocatedUse[],
  payloads: readonly DeclaredPayload[],
  { files, modules, getSettings }: FolderSettings,
): ConfiguredSerializers | undefined {
  const uses = allUses.filter(({ name, path }) => name === topic && !path.endsWith('.kafka'));
  const folders = uses.map(({ serviceFolder }) => serviceFolder);
  if (uses.every(({ role }) => role === undefined)) folders.push('.', ...modules.folders);
  const clientFiles = files.paths.filter((path) => clientFile.test(path) && !isTestPath(path));
  const serializers = [...new Set(folders)].slice(0, maxServices).flatMap((serviceFolder) => {
    const clients = clientFiles
      .filter((path) => modules.findServices(path).includes(serviceFolder))
      .map((path) => new ServiceSettings({ documents: files.read(path) }));
    return [getSettings(serviceFolder), ...clients]
      .flatMap(readSerializerSettings)
      .map((setting) => ({ ...setting, serviceFolder }));
  });
  const classes = payloads.flatMap(({ role, typeId }) => (role === 'reads' && typeId?.values[0]) || []);
  return chooseSerializers(topic, serializers, uses, classes);
}
