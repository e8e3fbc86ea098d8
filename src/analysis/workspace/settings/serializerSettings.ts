/**
 * Finds the serializers, deserializers and serdes in the configuration of Spring, Quarkus and plain Kafka
 * clients, and maps them to the formats of `.kafka` files. It does no I/O.
 */

import { relaxKey } from '../../../base/settings/settingKeys.ts';
import { findSerializerFormat } from '../../scan/payload/jvm/clientConfig.ts';
import { getValue } from '../model/fact.ts';
import type { ServiceSettings } from './serviceSettings.ts';

export interface SerializerSetting {
  /** The configuration file. */
  readonly path: string;
  readonly side: 'key' | 'value';
  /** Undefined for a serde, which does both. */
  readonly role: 'reads' | 'writes' | undefined;
  /** A format such as `long` or `avro`. JSON without a schema is `string`. */
  readonly format: string;
  /** The topics of a channel or binding. Undefined if the setting applies to all topics. */
  readonly topics: readonly string[] | undefined;
  /**
   * The known values of Spring's type header. An empty list means that the header is required, but that its
   * value is not configured. Undefined means that the header is not required.
   */
  readonly typeIds: readonly string[] | undefined;
}

/** Matches `value-serializer`, `key.deserializer`, `default.key.serde` and `valueSerde`. */
const serializerKeyPattern = /(?:^|\.)(key|value)\.?(?:serializer|deserializer|serde)$/;
/** The class that Spring's ErrorHandlingDeserializer wraps. */
const delegateKeyPattern = /spring\.deserializer\.(key|value)\.delegate\.class$/;
const springJsonPattern = /^org\.springframework\..*Json(?:Serializer|Deserializer|Serde)$/;

export function readSerializerSettings(settings: ServiceSettings): readonly SerializerSetting[] {
  const all = [...settings.variants, settings].flatMap((variant) => variant.list());
  const paths = new Map(all.map(({ key, source }) => [key, source.path]));
  return [...paths].flatMap(([key, path]) => toSetting(key, path, settings) ?? []);
}

function toSetting(
  originalKey: string,
  path: string,
  settings: ServiceSettings,
): SerializerSetting | undefined {
  const key = relaxKey(originalKey);
  const side = (serializerKeyPattern.exec(key) ?? delegateKeyPattern.exec(key))?.[1] as
    | SerializerSetting['side']
    | undefined;
  if (side === undefined) return undefined;
  const className = getValue(settings.get(key)) ?? '';
  const suffix = /(?:Serializer|Deserializer|Serde)$/.exec(className)?.[0];
  const format = findSerializerFormat(className);
  if (format === undefined) return undefined;
  const role = suffix === 'Serde' ? undefined : suffix === 'Serializer' ? 'writes' : 'reads';
  const typeIds = springJsonPattern.test(className) ? findTypeIds(key, side, role, settings) : undefined;
  return { path, side, role, format, topics: findTopics(originalKey, settings), typeIds };
}

/** Returns the topics of a SmallRye channel or a Spring Cloud Stream binding. Both default to its name. */
function findTopics(key: string, settings: ServiceSettings): readonly string[] | undefined {
  const [channelKey, channel] = /mp\.messaging\.(?:incoming|outgoing)\.("[^"]+"|[^.]+)/.exec(key) ?? [];
  const binding = /^spring\.cloud\.stream\.kafka\.(?:streams\.)?bindings\.([^.]+)/.exec(key)?.[1];
  const name = channel?.replaceAll('"', '') ?? binding;
  if (name === undefined) return undefined;
  const topicKeys =
    channelKey === undefined
      ? [`spring.cloud.stream.bindings.${name}.destination`]
      : [`${channelKey}.topic`, `${channelKey}.topics`];
  const [fact] = topicKeys.flatMap((topicKey) => settings.get(topicKey) ?? []);
  if (fact?.kind === 'unknown') return [];
  const topics = fact?.value ?? name;
  return topics.split(',').map((topic) => topic.trim());
}

function findTypeIds(
  serializerKey: string,
  side: SerializerSetting['side'],
  role: SerializerSetting['role'],
  settings: ServiceSettings,
): readonly string[] | undefined {
  // The properties of the same client override the common ones.
  const client =
    /^.*?\.(?:consumer|producer|streams)\.(?!bindings\.|binder\.)/.exec(serializerKey)?.[0] ?? '';
  const prefixes = [
    `${client}properties.`,
    `${client}configuration.`,
    client,
    'spring.kafka.properties.',
    '',
  ];
  const property = (name: string): string | undefined =>
    prefixes.map((prefix) => getValue(settings.get(`${prefix}spring.json.${name}`))).find(Boolean);
  if (property(role === 'writes' ? 'add.type.headers' : 'use.type.headers') === 'false') return undefined;
  const tokens = (property('type.mapping') ?? '')
    .split(',')
    .flatMap((pair) => pair.split(':')[0]?.trim() || []);
  const defaultType = property(`${side}.default.type`);
  if (tokens.length > 0) return tokens;
  if (defaultType !== undefined) return [defaultType];
  return role === 'writes' || property(`${side}.type.method`) !== undefined ? undefined : [];
}
