/**
 * ListPartitionReassignments: handled by the active controller, so that a reassignment is listed as soon as
 * it starts (KIP-455).
 */
import { getErrorMessage } from '../../../formats/protocol/errors.ts';
import { listPartitionReassignmentsApi } from '../../../formats/protocol/messages/listPartitionReassignments.ts';
import { listReassignments } from '../controller/alterReassignments.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const listPartitionReassignments = controllerHandler({
  api: listPartitionReassignmentsApi,
  acls: { request: () => [clusterAcl('describe')] },
  forClients: true,
  decide: listReassignments,
  failed: (_request, errorCode) => ({ errorCode, errorMessage: getErrorMessage(errorCode), topics: [] }),
});
