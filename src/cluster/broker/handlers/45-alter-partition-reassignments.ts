/** AlterPartitionReassignments: handled by the active controller (KIP-455). */
import { getErrorMessage } from '../../../formats/protocol/errors.ts';
import { alterPartitionReassignmentsApi } from '../../../formats/protocol/messages/alterPartitionReassignments.ts';
import { alterReassignments } from '../controller/alterReassignments.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const alterPartitionReassignments = controllerHandler({
  api: alterPartitionReassignmentsApi,
  acls: { request: () => [clusterAcl('alter')] },
  forClients: true,
  decide: alterReassignments,
  failed({ topics }, errorCode) {
    const error = { errorCode, errorMessage: getErrorMessage(errorCode) };
    const responses = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...error })),
    }));
    return { ...error, responses };
  },
});
