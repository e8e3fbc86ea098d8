/** Imports the size and kind of schema IDs from the properties of Apicurio's serializers. */
import type { SavedRegistry } from '../savedRegistry.ts';
import type { ClientSettings } from './settings.ts';

type IdFormat = Pick<SavedRegistry, 'idBytes' | 'idKind'>;

const handlerKey = 'apicurio.registry.id-handler';
const kindKey = 'apicurio.registry.use-id';
export const apicurioIdKeys: readonly string[] = [handlerKey, kindKey];

/** The first two classes belong to Apicurio 2, and the others to Apicurio 3. The default kind differs. */
const formatsByHandler = new Map<string, IdFormat>([
  ['DefaultIdHandler', { idBytes: 8, idKind: 'globalId' }],
  ['Legacy4ByteIdHandler', { idKind: 'globalId' }],
  ['Default4ByteIdHandler', { idKind: 'contentId' }],
  ['Legacy8ByteIdHandler', { idBytes: 8, idKind: 'contentId' }],
]);

/** `used` lists the keys that have a known value. */
export function importApicurioId(settings: ClientSettings): {
  readonly connection: IdFormat;
  readonly used: readonly string[];
} {
  const handler = settings.get(handlerKey)?.trim().split('.').at(-1);
  const format = formatsByHandler.get(handler ?? '');
  const used = format === undefined ? [] : [handlerKey];
  const idKind = settings.get(kindKey)?.trim();
  if (idKind !== 'contentId' && idKind !== 'globalId') return { connection: { ...format }, used };
  return { connection: { ...format, idKind }, used: [...used, kindKey] };
}
