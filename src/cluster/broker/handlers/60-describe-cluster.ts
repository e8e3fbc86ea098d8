/**
 * DescribeCluster: returns the cluster ID, the controller and the brokers (KIP-700). v2 can include fenced
 * brokers.
 */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { describeClusterApi } from '../../../formats/protocol/messages/describeCluster.ts';
import { authorizedClusterOperations } from '../security/permissions.ts';
import { handler } from './handler.ts';

const endpointTypeBrokers = 1;

export const describeCluster = handler({
  api: describeClusterApi,
  acls: {},
  handle(broker, request, { permissions }, respond) {
    const wrongType = request.endpointType !== endpointTypeBrokers;
    const brokers = [...broker.image.brokers.values()].filter(
      ({ fenced }) => request.includeFencedBrokers || !fenced,
    );
    respond({
      errorCode: wrongType ? errorCodes.MISMATCHED_ENDPOINT_TYPE : errorCodes.NONE,
      errorMessage: wrongType ? 'The request was sent to an endpoint of the wrong type.' : null,
      endpointType: endpointTypeBrokers,
      clusterId: broker.clusterId,
      clusterAuthorizedOperations: authorizedClusterOperations(
        permissions,
        request.includeClusterAuthorizedOperations,
      ),
      controllerId: wrongType ? -1 : broker.quorum.leaderId,
      brokers: wrongType
        ? []
        : brokers.map(({ id, endpoint, rack, fenced }) => ({
            brokerId: id,
            ...endpoint,
            rack,
            isFenced: fenced,
          })),
    });
  },
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: getErrorMessage(errorCode),
    clusterId: '',
    brokers: [],
  }),
});
