/** Reads the settings of Spring's JSON deserializer from the configuration files of one service. */

import { relaxKey } from '../../../base/settings/settingKeys.ts';
import { parseTypeSettings, type TypeSettings } from '../../../base/settings/springTypeSettings.ts';
import type { ServiceSettings } from './serviceSettings.ts';

const jsonDeserializerPattern =
  /^org\.springframework\.kafka\.support\.serializer\.(?:Jackson)?JsonDeserializer$/;
/** The settings of producers and Kafka Streams do not apply to listeners. */
const consumerKeyPattern = /^spring\.kafka\.(?:consumer\.(?:properties\.)?|properties\.)(.+)$/;

/**
 * Combines all profiles, because the active one is often set outside the files.
 * @returns undefined unless the files show that the header selects the class in every profile
 */
export function readTypeSettings(service: ServiceSettings): TypeSettings | undefined {
  const variants = [service, ...service.variants];
  if (!variants.every(({ isComplete }) => isComplete)) return undefined;
  const entries = variants
    .flatMap((variant) => variant.list())
    .map(({ key, text = '' }) => [relaxKey(key), text] as const);
  // An optional import can come from a library or from outside the workspace.
  if (entries.some(([key]) => key === 'spring.config.import')) return undefined;
  const listValues = (namePattern: RegExp): readonly string[] =>
    entries.flatMap(([key, text]) => (namePattern.test(consumerKeyPattern.exec(key)?.[1] ?? '') ? text : []));

  const deserializers = listValues(/^value\.?deserializer$/);
  const usesHeader =
    deserializers.length > 0 &&
    deserializers.every((name) => jsonDeserializerPattern.test(name)) &&
    listValues(/^spring\.json\.use\.type\.headers$/).every((text) => text === 'true') &&
    listValues(/^spring\.json\.value\.type\.method$|^interceptor\.classes$/).length === 0;
  // The environment or the build can replace a placeholder.
  if (!usesHeader || listValues(/^spring\.json\./).some((text) => /\$\{|@/.test(text))) return undefined;
  return parseTypeSettings((property) =>
    entries.flatMap(([key, text]) => (consumerKeyPattern.exec(key)?.[1] === property ? text : [])),
  );
}
