/** Chooses the formats and headers of one topic from the serializer settings of several services. */
import type { SerializerSetting } from './serializerSettings.ts';

export interface LocatedSerializer extends SerializerSetting {
  /** The full path of the configuration file, with `/` as separator. */
  readonly path: string;
}

/** A place in the code that refers to the topic. */
export interface TopicUse {
  /** The full path of the service's folder, with a trailing `/`. */
  readonly folder: string;
  readonly act: 'writes' | 'reads' | 'named' | 'unknown';
  /** The class of the values, if the code declares it. */
  readonly valueClass?: string | undefined;
}

export interface ChosenSerializers {
  readonly keyFormat: string | undefined;
  readonly valueFormat: string | undefined;
  /** A header has an empty value if the consumers require it but its value is unknown. */
  readonly headers: readonly { readonly key: string; readonly value: string }[];
  readonly path: string;
}

const typeHeaders = { key: '__Key_TypeId__', value: '__TypeId__' } as const;

/** A side has no format if its candidates disagree. Returns undefined if neither side has one. */
export function chooseSerializers(
  topic: string,
  settings: readonly LocatedSerializer[],
  uses: readonly TopicUse[],
): ChosenSerializers | undefined {
  const choose = (side: SerializerSetting['side']): readonly LocatedSerializer[] => {
    const ofSide = settings.filter((setting) => setting.side === side);
    const candidates = findCandidates(topic, ofSide, uses);
    return new Set(candidates.map(({ format }) => format)).size === 1 ? candidates : [];
  };
  const chosen = { key: choose('key'), value: choose('value') };
  const source = chosen.value[0] ?? chosen.key[0];
  if (source === undefined) return undefined;
  const headers = (['key', 'value'] as const).flatMap((side) => {
    const classes = side === 'value' ? uses.flatMap(({ valueClass }) => valueClass ?? []) : [];
    const value = chooseTypeId(topic, chosen[side], classes);
    return value === undefined ? [] : [{ key: typeHeaders[side], value }];
  });
  return {
    keyFormat: chosen.key[0]?.format,
    valueFormat: chosen.value[0]?.format,
    headers,
    path: source.path,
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
  const directedUses = uses.filter(({ act }) => act === 'reads' || act === 'writes');
  if (directedUses.length > 0)
    return general.filter(({ path, role }) =>
      directedUses.some(({ folder, act }) => path.startsWith(folder) && act === (role ?? act)),
    );
  const mentioned = general.filter(({ path }) => uses.some(({ folder }) => path.startsWith(folder)));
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
