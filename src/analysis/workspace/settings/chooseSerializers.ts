/** Chooses the formats and headers of one topic from the serializer settings of several services. */

import type { ConfiguredSerializers } from '../../../formats/messages/shape/declaredPayload.ts';
import type { SerializerSetting } from './serializerSettings.ts';

interface TopicUse {
  readonly serviceFolder: string;
  readonly role?: SerializerSetting['role'];
}

type LocatedSerializer = SerializerSetting & TopicUse;

const typeHeaders = { key: '__Key_TypeId__', value: '__TypeId__' } as const;

/** A side has no format if its candidates disagree. Returns undefined if neither side has one. */
export function chooseSerializers(
  topic: string,
  settings: readonly LocatedSerializer[],
  uses: readonly TopicUse[],
  listenerClasses: readonly string[],
): ConfiguredSerializers | undefined {
  const choose = (side: SerializerSetting['side']): readonly LocatedSerializer[] => {
    const ofSide = settings.filter((setting) => setting.side === side);
    const candidates = findCandidates(topic, ofSide, uses);
    return new Set(candidates.map(({ format }) => format)).size === 1 ? candidates : [];
  };
  const chosen = { key: choose('key'), value: choose('value') };
  const source = chosen.value[0] ?? chosen.key[0];
  if (source === undefined) return undefined;
  const headers = (['key', 'value'] as const).flatMap((side) => {
    const classes = side === 'value' ? listenerClasses : [];
    const value = chooseTypeId(topic, chosen[side], classes);
    return value === undefined ? [] : [{ key: typeHeaders[side], value }];
  });
  return {
    keyFormat: chosen.key[0]?.format,
    valueFormat: chosen.value[0]?.format,
    headers,
    file: source.path,
  };
}

/**
 * Prefers the settings that name the topic, then those of the services that read or write it, and then those
 * of the services that mention it.
 */
function findCandidates(
  topic: string,
  settings: readonly LocatedSerializer[],
  uses: readonly TopicUse[],
): readonly LocatedSerializer[] {
  const specific = settings.filter(({ topics }) => topics?.includes(topic));
  if (specific.length > 0) return specific;
  const general = settings.filter(({ topics }) => topics === undefined);
  const directedUses = uses.filter(({ role }) => role !== undefined);
  if (directedUses.length > 0)
    return general.filter(({ serviceFolder, role }) =>
      directedUses.some((use) => use.serviceFolder === serviceFolder && use.role === (role ?? use.role)),
    );
  const mentioned = general.filter(({ serviceFolder }) =>
    uses.some((use) => use.serviceFolder === serviceFolder),
  );
  return mentioned.length > 0 ? mentioned : general;
}

/** Among several mapped types, prefers the one that the topic is named after. */
function chooseTypeId(
  topic: string,
  settings: readonly SerializerSetting[],
  classes: readonly string[],
): string | undefined {
  if (settings.every(({ typeIds }) => typeIds === undefined)) return undefined;
  const configured = settings.flatMap(({ typeIds }) => typeIds ?? []);
  const letters = (text: string): string => text.toLowerCase().replaceAll(/[^a-z]/g, '');
  const matching = configured.find((id) => letters(topic).includes(letters(id.replace(/^.*\./, ''))));
  return matching ?? configured[0] ?? (new Set(classes).size === 1 ? classes[0] : '');
}
