/**
 * A cluster that nothing is written to: whatever would change it is refused here, so that no view can forget
 * it.
 */
import type { AdminService } from './adminService.ts';
import type { ClusterService } from './clusterService.ts';
import { localError } from './errors.ts';

/** The same cluster; every call that changes it is rejected with `READ_ONLY`, and with that reason. */
export function readOnlyService(service: ClusterService, reason: string): ClusterService {
  const refuse = (): Promise<never> => Promise.reject(localError('READ_ONLY', reason));
  const admin: AdminService = {
    describeTopicConfigs: (...args) => service.admin.describeTopicConfigs(...args),
    describeBrokerConfigs: (...args) => service.admin.describeBrokerConfigs(...args),
    describeGroupConfigs: (...args) => service.admin.describeGroupConfigs(...args),
    featureLevel: (...args) => service.admin.featureLevel(...args),
    offsetsForTimes: (...args) => service.admin.offsetsForTimes(...args),
    listReassignments: () => service.admin.listReassignments(),
    describeAcls: () => service.admin.describeAcls(),
    describeQuorum: () => service.admin.describeQuorum(),
    describeLogDirs: (...args) => service.admin.describeLogDirs(...args),
    describeProducers: (...args) => service.admin.describeProducers(...args),
    describeOpenTransactions: (...args) => service.admin.describeOpenTransactions(...args),
    alterTopicConfigs: refuse,
    alterBrokerConfigs: refuse,
    createPartitions: refuse,
    deleteRecords: refuse,
    cancelReassignments: refuse,
    electPreferredLeaders: refuse,
    alterGroupOffsets: refuse,
    deleteGroupOffsets: refuse,
    alterShareOffsets: refuse,
    deleteShareOffsets: refuse,
    deleteGroups: refuse,
    removeMembers: refuse,
    abortTransaction: refuse,
    createAcls: refuse,
    deleteAcls: refuse,
  };
  return {
    profile: service.profile,
    admin,
    metadata: () => service.metadata(),
    offsets: (...args) => service.offsets(...args),
    offsetsForTime: (...args) => service.offsetsForTime(...args),
    groups: () => service.groups(),
    describeGroup: (...args) => service.describeGroup(...args),
    describeGroups: () => service.describeGroups(),
    read: (...args) => service.read(...args),
    // Browsing leaves no trace; a member of a group commits offsets.
    consume: (options, handlers) =>
      options.groupId === undefined ? service.consume(options, handlers) : refuse(),
    ownTopics: service.ownTopics,
    createTopic: refuse,
    deleteTopics: refuse,
    produce: refuse,
    close: () => service.close(),
  };
}
