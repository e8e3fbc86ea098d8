/** DescribeAcls: returns the ACLs that match a filter. It fails if there is no authorizer. */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { describeAclsApi } from '../../../formats/protocol/messages/describeAcls.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Acl } from '../security/acls.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type Resources = Encodable<typeof describeAclsApi.response>['resources'];

export const describeAcls = handler({
  api: describeAclsApi,
  acls: { request: () => [clusterAcl('describe')] },
  handle({ authorizer, image }, request, _context, respond) {
    if (authorizer === undefined) {
      const errorMessage = 'No Authorizer is configured on the broker';
      respond({ throttleTimeMs: 0, errorCode: errorCodes.SECURITY_DISABLED, errorMessage, resources: [] });
      return;
    }
    const resources = groupByResource(image.acls.matching(request));
    respond({ throttleTimeMs: 0, errorCode: errorCodes.NONE, errorMessage: null, resources });
  },
  failed: (_request, errorCode) => ({
    throttleTimeMs: 0,
    errorCode,
    errorMessage: errorByCode(errorCode).message,
    resources: [],
  }),
});

function groupByResource(acls: readonly Acl[]): Resources {
  const resources = new Map<string, Resources[number] & { readonly acls: Acl[] }>();
  for (const acl of acls) {
    const { resourceType, patternType, resourceName } = acl;
    const key = JSON.stringify([resourceType, patternType, resourceName]);
    const existing = resources.get(key);
    if (existing === undefined) resources.set(key, { resourceType, patternType, resourceName, acls: [acl] });
    else existing.acls.push(acl);
  }
  return [...resources.values()];
}
