/** DescribeClientQuotas: returns the quotas that match a filter (KIP-546). */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { describeClientQuotasApi } from '../../../formats/protocol/messages/describeClientQuotas.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { QuotaEntity } from '../security/quotas.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type Request = Decoded<typeof describeClientQuotasApi.request>;

const matchExact = 0;
const matchDefault = 1;
const matchAny = 2;
const entityTypes = ['user', 'client-id', 'ip'];

export const describeClientQuotas = handler({
  api: describeClientQuotasApi,
  acls: { request: () => [clusterAcl('describeConfigs')] },
  handle({ image }, request, _context, respond) {
    const errorMessage = validateFilter(request);
    if (errorMessage !== undefined) {
      respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage, entries: null });
      return;
    }
    const entries = [...image.quotas.all()]
      .filter(({ entity }) => matches(request, entity))
      .map(({ entity, values }) => ({
        entity,
        values: Array.from(values, ([key, value]) => ({ key, value })),
      }));
    respond({ errorCode: errorCodes.NONE, errorMessage: null, entries });
  },
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: errorByCode(errorCode).message,
    entries: null,
  }),
});

function validateFilter({ components }: Request): string | undefined {
  const types = components.map(({ entityType }) => entityType);
  const unknownType = types.find((type) => !entityTypes.includes(type));
  if (unknownType !== undefined) return `Unsupported entity type ${unknownType}`;
  if (new Set(types).size < types.length) return 'An entity type cannot appear more than once in the filter.';
  if (types.includes('ip') && types.length > 1) return 'Invalid entity filter component combination.';
  const isValid = components.every(
    ({ matchType, match }) =>
      (matchType === matchExact && match !== null) ||
      ((matchType === matchDefault || matchType === matchAny) && match === null),
  );
  return isValid
    ? undefined
    : 'An exact match requires a match string, and the other match types do not allow one.';
}

function matches({ components, strict }: Request, entity: QuotaEntity): boolean {
  const hasAllComponents = components.every(({ entityType, matchType, match }) =>
    entity.some(
      (part) => part.entityType === entityType && (matchType === matchAny || part.entityName === match),
    ),
  );
  return hasAllComponents && (!strict || components.length === entity.length);
}
