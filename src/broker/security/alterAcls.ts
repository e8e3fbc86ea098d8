/**
 * CreateAcls and DeleteAcls at the controller: what is asked for becomes records, or is refused (Kafka's
 * AclControlManager).
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { createAclsApi } from '../../protocol/messages/createAcls.ts';
import type { deleteAclsApi } from '../../protocol/messages/deleteAcls.ts';
import type { Decoded, Encodable } from '../../protocol/schema.ts';
import { ApiError } from '../controller/apiError.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MetadataRecord } from '../controller/metadataRecord.ts';
import { type Acl, type AclFilter, patternTypes, permissions } from './acls.ts';
import { clusterName, operations, resourceTypes } from './resources.ts';

type Creation = Decoded<typeof createAclsApi.request>['creations'][number];
type FilterResult = Encodable<typeof deleteAclsApi.response>['filterResults'][number];

const knownTypes: ReadonlySet<number> = new Set(Object.values(resourceTypes));
const knownOperations: ReadonlySet<number> = new Set(Object.values(operations));
const any = 1;

/** One that is there already is no error, and is not written again. */
export function createAcls(
  state: ControllerState,
  { creations }: Decoded<typeof createAclsApi.request>,
): ControllerResult<Encodable<typeof createAclsApi.response>> {
  const known = new Set([...state.image.acls.all()].map(contentOf));
  const records: MetadataRecord[] = [];
  const results = creations.map((creation) => {
    try {
      check(creation);
      const { resourcePatternType: patternType, ...rest } = creation;
      const acl = { id: state.newUuid(), patternType, ...rest };
      if (!known.has(contentOf(acl))) records.push({ type: 'AccessControlEntry', value: acl });
      known.add(contentOf(acl));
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
  const gone = new Set<string>();
  const filterResults = filters.map((filter): FilterResult => {
    const unknown = unknownIn(filter);
    if (unknown !== undefined) {
      return { errorCode: errorCodes.INVALID_REQUEST, errorMessage: unknown, matchingAcls: [] };
    }
    const matching = image.acls.matching(filter);
    for (const { id } of matching) gone.add(id);
    const matchingAcls = matching.map(({ id: _, ...acl }) => ({
      errorCode: errorCodes.NONE,
      errorMessage: null,
      ...acl,
    }));
    return { errorCode: errorCodes.NONE, errorMessage: null, matchingAcls };
  });
  const records = [...gone].map(
    (id): MetadataRecord => ({ type: 'RemoveAccessControlEntry', value: { id } }),
  );
  return { records, response: { filterResults } };
}

/** All but its id. */
function contentOf(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  const resource = [resourceType, resourceName, patternType];
  return JSON.stringify([...resource, principal, host, operation, permissionType]);
}

/** @throws Refusal when it would say nothing, or nothing that is understood */
function check(creation: Creation): void {
  const { resourceType, resourceName, resourcePatternType, principal, operation, permissionType } = creation;
  const refuse = (reason: string): never => {
    throw new ApiError(errorCodes.INVALID_REQUEST, reason);
  };
  if (resourceType === resourceTypes.cluster && resourceName !== clusterName) {
    refuse(`The only valid name for the CLUSTER resource is ${clusterName}`);
  }
  if (resourceName === '') refuse('Invalid empty resource name');
  if (!knownTypes.has(resourceType)) refuse(`Invalid resourceType ${resourceType}`);
  const { literal, prefixed } = patternTypes;
  if (resourcePatternType !== literal && resourcePatternType !== prefixed) {
    refuse(`Invalid patternType ${resourcePatternType}`);
  }
  if (!knownOperations.has(operation)) refuse(`Invalid operation ${operation}`);
  if (permissionType !== permissions.allow && permissionType !== permissions.deny) {
    refuse(`Invalid permissionType ${permissionType}`);
  }
  if (!principal.includes(':')) {
    refuse(
      `Could not parse principal from \`${principal}\` (no colon is present separating the principal type from the principal name)`,
    );
  }
}

function unknownIn(filter: AclFilter): string | undefined {
  const { resourceTypeFilter, patternTypeFilter, operation, permissionType } = filter;
  const isPattern = Object.values<number>(patternTypes).includes(patternTypeFilter);
  if (!isPattern || (resourceTypeFilter !== any && !knownTypes.has(resourceTypeFilter))) {
    return 'Unknown patternFilter.';
  }
  const isPermission = Object.values<number>(permissions).includes(permissionType);
  const isOperation = operation === any || knownOperations.has(operation);
  return isPermission && isOperation ? undefined : 'Unknown entryFilter.';
}
