/** Wraps a cluster service to make it read-only. Changes are rejected here, so that no view has to check. */
import { isControlQuery } from '../protocol/messages/eddyControl.ts';
import type { AdminService } from './adminService.ts';
import type { ClusterService } from './clusterService.ts';
import { localError } from './errors.ts';

/** Every call that would change the cluster rejects with `READ_ONLY` and `reason`. */
export function readOnlyService(service: ClusterService, reason: string): ClusterService {
  const reject = (): Promise<never> => Promise.reject(localError('READ_ONLY', reason));
  const admin: AdminService = {
    describeTopicConfigs: (...args) => service.admin.describeTopicConfigs(...args),
    describeBrokerConfigs: (...args) => service.admin.describeBrokerConfigs(...args),
    describeGroupConfigs: (...args) => service.admin.describeGroupConfigs(...args),
    featureLevel: (...args) => service.admin.featureLevel(...args),
    offsetsForTimes: (...args) => service.admin.offsetsForTimes(...args),
    listReassignments: () => service.admin.listReassignments(),
    listDeniedTopics: (names) => service.admin.listDeniedTopics(names),
    describeAcls: () => service.admin.describeAcls(),
    describeQuorum: () => service.admin.describeQuorum(),
    describeLogDirs: (...args) => service.admin.describeLogDirs(...args),
    describeProducers: (...args) => service.admin.describeProducers(...args),
    describeOpenTransactions: (...args) => service.admin.describeOpenTransactions(...args),
    alterTopicConfigs: reject,
    alterBrokerConfigs: reject,
    createPartitions: reject,
    deleteRecords: reject,
    cancelReassignments: reject,
    electPreferredLeaders: reject,
    alterGroupOffsets: reject,
    deleteGroupOffsets: reject,
    alterShareOffsets: reject,
    deleteShareOffsets: reject,
    deleteGroups: reject,
    removeMembers: reject,
    abortTransaction: reject,
    createAcls: reject,
    deleteAcls: reject,
  };
  return {
    profile: service.profile,
    admin,
    polling: service.polling,
    metadata: (...args) => service.metadata(...args),
    offsets: (...args) => service.offsets(...args),
    offsetsForTime: (...args) => service.offsetsForTime(...args),
    listOwnRanges: (topic) => service.listOwnRanges(topic),
    groups: () => service.groups(),
    describeGroup: (...args) => service.describeGroup(...args),
    describeGroups: () => service.describeGroups(),
    read: (...args) => service.read(...args),
    // Reading without a group changes nothing, but a group member commits offsets.
    consume: (options, handlers) =>
      options.groupId === undefined ? service.consume(options, handlers) : reject(),
    ownTopics: service.ownTopics,
    createTopic: reject,
    deleteTopics: reject,
    produce: reject,
    producePacked: reject,
    async eddy() {
      const control = await service.eddy();
      return (
        control && {
          request: (request, expected) =>
            isControlQuery(request.type) ? control.request(request, expected) : reject(),
        }
      );
    },
    close: () => service.close(),
  };
}
