/** CreateAcls and DeleteAcls on the controller (Kafka's AclControlManager). */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { createAclsApi } from '../../../formats/protocol/messages/createAcls.ts';
import type { deleteAclsApi } from '../../../formats/protocol/messages/deleteAcls.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from '../controller/apiError.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MetadataRecord } from '../controller/metadataRecord.ts';
import { type Acl, type AclFilter, patternTypes, permissionTypes } from './acls.ts';
import { clusterResourceName, operations, resourceTypes } from './resources.ts';

type Creation = Decoded<typeof createAclsApi.request>['creations'][number];
type FilterResult = Encodable<typeof deleteAclsApi.response>['filterResults'][number];

const knownTypes: ReadonlySet<number> = new Set(Object.values(resourceTypes));
const knownOperations: ReadonlySet<number> = new Set(Object.values(operations));
const anyCode = 1;

/** Creating an ACL that already exists succeeds without writing a record. */
export function createAcls(
  state: ControllerState,
  { creations }: Decoded<typeof createAclsApi.request>,
): ControllerResult<Encodable<typeof createAclsApi.response>> {
  const existing = new Set([...state.image.acls.all()].map(aclContentKey));
  const records: MetadataRecord[] = [];
  const results = creations.map((creation) => {
    try {
      checkCreation(creation);
      const { resourcePatternType: patternType, ...rest } = creation;
      const acl = { id: state.newUuid(), patternType, ...rest };
      if (!existing.has(aclContentKey(acl))) records.push({ type: 'AccessControlEntry', value: acl });
      existing.add(aclContentKey(acl));
      return { errorCode: errorCodes.NONE, errorMessage: null };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { errorCode: code, errorMessage: message };
    }
  });
  return { records, response: { results } };
}

export function deleteAcls(
  { image }: ControllerState,
  { filters }: Decoded<typeof deleteAclsApi.request>,
): ControllerResult<Encodable<typeof deleteAclsApi.response>> {
  const deletedIds = new Set<string>();
  const filterResults = filters.map((filter): FilterResult => {
    const filterError = validateFilter(filter);
    if (filterError !== undefined) {
      return { errorCode: errorCodes.INVALID_REQUEST, errorMessage: filterError, matchingAcls: [] };
    }
    const matching = image.acls.matching(filter);
    for (const { id } of matching) deletedIds.add(id);
    const matchingAcls = matching.map(({ id: _, ...acl }) => ({
      errorCode: errorCodes.NONE,
      errorMessage: null,
      ...acl,
    }));
    return { errorCode: errorCodes.NONE, errorMessage: null, matchingAcls };
  });
  const records = [...deletedIds].map(
    (id): MetadataRecord => ({ type: 'RemoveAccessControlEntry', value: { id } }),
  );
  return { records, response: { filterResults } };
}

/** Builds a key from all fields except the ID. */
function aclContentKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  const resource = [resourceType, resourceName, patternType];
  return JSON.stringify([...resource, principal, host, operation, permissionType]);
}

/** @throws ApiError if the ACL is incomplete or has an unknown code */
function checkCreation(creation: Creation): void {
  const { resourceType, resourceName, resourcePatternType, principal, operation, permissionType } = creation;
  const reject = (reason: string): never => {
    throw new ApiError(errorCodes.INVALID_REQUEST, reason);
  };
  if (resourceType === resourceTypes.cluster && resourceName !== clusterResourceName) {
    reject(`The only valid name for the CLUSTER resource is ${clusterResourceName}`);
  }
  if (resourceName === '') reject('Invalid empty resource name');
  if (!knownTypes.has(resourceType)) reject(`Invalid resourceType ${resourceType}`);
  const { literal, prefixed } = patternTypes;
  if (resourcePatternType !== literal && resourcePatternType !== prefixed) {
    reject(`Invalid patternType ${resourcePatternType}`);
  }
  if (!knownOperations.has(operation)) reject(`Invalid operation ${operation}`);
  if (permissionType !== permissionTypes.allow && permissionType !== permissionTypes.deny) {
    reject(`Invalid permissionType ${permissionType}`);
  }
  if (!principal.includes(':')) {
    reject(
      `Could not parse principal from \`${principal}\` (no colon is present separating the principal type from the principal name)`,
    );
  }
}

function validateFilter(filter: AclFilter): string | undefined {
  const { resourceTypeFilter, patternTypeFilter, operation, permissionType } = filter;
  const isPattern = Object.values<number>(patternTypes).includes(patternTypeFilter);
  if (!isPattern || (resourceTypeFilter !== anyCode && !knownTypes.has(resourceTypeFilter))) {
    return 'Unknown patternFilter.';
  }
  const isPermission = Object.values<number>(permissionTypes).includes(permissionType);
  const isOperation = operation === anyCode || knownOperations.has(operation);
  return isPermission && isOperation ? undefined : 'Unknown entryFilter.';
}
