/**
 * AlterClientQuotas on the controller (Kafka's ClientQuotaControlManager). Each entity is changed atomically.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { alterClientQuotasApi } from '../../../formats/protocol/messages/alterClientQuotas.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from '../controller/apiError.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MetadataRecord } from '../controller/metadataRecord.ts';
import type { QuotaEntity } from './quotas.ts';

type QuotaEntry = Decoded<typeof alterClientQuotasApi.request>['entries'][number];

type QuotaType = 'INT' | 'LONG' | 'DOUBLE';
type QuotaKeys = ReadonlyMap<string, QuotaType>;

const clientQuotaKeys: QuotaKeys = new Map([
  ['producer_byte_rate', 'LONG'],
  ['consumer_byte_rate', 'LONG'],
  ['request_percentage', 'DOUBLE'],
  ['controller_mutation_rate', 'DOUBLE'],
]);
const ipQuotaKeys: QuotaKeys = new Map([['connection_creation_rate', 'INT']]);
/** A request carries its values as doubles, in which `Long.MAX_VALUE` is 2 ** 63. */
const maxValues = { INT: 2 ** 31 - 1, LONG: 2 ** 63, DOUBLE: Number.POSITIVE_INFINITY };

export function alterQuotas(
  { image }: ControllerState,
  { entries, validateOnly }: Decoded<typeof alterClientQuotasApi.request>,
): ControllerResult<Encodable<typeof alterClientQuotasApi.response>> {
  const records: MetadataRecord[] = [];
  const results = entries.map(({ entity, ops }) => {
    try {
      const keys = allowedKeys(entity);
      for (const op of ops) if (!op.remove) checkQuotaValue(keys, op);
      const current = image.quotas.forEntity(entity);
      const changes = ops.filter(({ key, value, remove }) =>
        remove ? current.has(key) : current.get(key) !== value,
      );
      if (!validateOnly) {
        records.push(
          ...changes.map((op): MetadataRecord => ({ type: 'ClientQuota', value: { entity, ...op } })),
        );
      }
      return { errorCode: errorCodes.NONE, errorMessage: null, entity };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { errorCode: code, errorMessage: message, entity };
    }
  });
  return { records, response: { entries: results } };
}

/**
 * Returns the quota keys that can be set on an entity.
 * @throws ApiError if the entity is invalid
 */
function allowedKeys(entity: QuotaEntity): QuotaKeys {
  const types = entity.map(({ entityType }) => entityType);
  const unknownType = types.find((type) => type !== 'user' && type !== 'client-id' && type !== 'ip');
  if (unknownType !== undefined) reject(`Unhandled client quota entity type: ${unknownType}`);
  const isMixed = types.includes('ip') && types.length > 1;
  if (types.length === 0 || new Set(types).size < types.length || isMixed) {
    reject('Invalid empty client quota entity');
  }
  const empty = entity.find(({ entityName }) => entityName === '');
  if (empty !== undefined) reject(`Empty ${empty.entityType} not supported`);
  return types.includes('ip') ? ipQuotaKeys : clientQuotaKeys;
}

/** @throws ApiError if the key or the value is invalid */
function checkQuotaValue(keys: QuotaKeys, { key, value }: QuotaEntry['ops'][number]): void {
  const type = keys.get(key);
  if (type === undefined) reject(`Invalid configuration key ${key}`);
  if (!(value > 0)) reject(`Quota ${key} must be greater than 0`);
  if (value > maxValues[type]) reject(`Quota ${key} is too large for the type ${type}`);
  if (type !== 'DOUBLE' && !Number.isInteger(value)) reject(`Configuration ${key} must be a Long value`);
}

function reject(reason: string): never {
  throw new ApiError(errorCodes.INVALID_REQUEST, reason);
}
