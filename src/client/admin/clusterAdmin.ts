/** Implements `AdminService` by delegating each call to a module in this folder or in `groups/`. */

import { apiVersionsApi } from '../../formats/protocol/messages/apiVersions.ts';
import type { AdminService } from '../adminService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { describeCluster } from '../connection/metadata.ts';
import * as groups from '../groups/groupAdmin.ts';
import * as shares from '../groups/shareOffsets.ts';
import type { OpenCluster } from '../openCluster.ts';
import * as acls from './acls.ts';
import * as configs from './configs.ts';
import * as elections from './elections.ts';
import * as inspect from './inspect.ts';
import * as moves from './reassignments.ts';
import * as topics from './topicAdmin.ts';
import * as transactions from './transactions.ts';

/** @param open returns the client's connections, and opens them on first use */
export function createAdminService(open: () => OpenCluster): AdminService {
  return {
    describeTopicConfigs: async (...args) => await configs.describeTopicConfigs(open(), ...args),
    describeBrokerConfigs: async (...args) => await configs.describeBrokerConfigs(open(), ...args),
    describeGroupConfigs: async (...args) => await configs.describeGroupConfigs(open(), ...args),
    alterTopicConfigs: async (...args) => await configs.alterTopicConfigs(open(), ...args),
    alterBrokerConfigs: async (...args) => await configs.alterBrokerConfigs(open(), ...args),
    createPartitions: async (...args) => await topics.createPartitions(open(), ...args),
    deleteRecords: async (...args) => await topics.deleteRecords(open(), ...args),
    listReassignments: async () => await moves.listReassignments(open()),
    cancelReassignments: async (...args) => await moves.cancelReassignments(open(), ...args),
    electPreferredLeaders: async (...args) => await elections.electPreferredLeaders(open(), ...args),
    offsetsForTimes: async (...args) => await inspect.offsetsForTimes(open(), ...args),
    alterGroupOffsets: async (...args) => await groups.alterGroupOffsets(open().pool, ...args),
    deleteGroupOffsets: async (...args) => await groups.deleteGroupOffsets(open().pool, ...args),
    alterShareOffsets: async (...args) => await shares.alterShareOffsets(open().pool, ...args),
    deleteShareOffsets: async (...args) => await shares.deleteShareOffsets(open().pool, ...args),
    deleteGroups: async (...args) => await groups.deleteGroups(open().pool, ...args),
    removeMembers: async (...args) => await groups.removeMembers(open().pool, ...args),
    featureLevel: async (feature) => await featureLevel(open().pool, feature),
    listDeniedTopics: async (names) => await listDeniedTopics(open().pool, names),
    describeAcls: async () => await acls.describeAcls(open()),
    createAcls: async (...args) => await acls.createAcls(open(), ...args),
    deleteAcls: async (...args) => await acls.deleteAcls(open(), ...args),
    describeQuorum: async () => await inspect.describeQuorum(open()),
    describeLogDirs: async (...args) => await inspect.describeLogDirs(open(), ...args),
    describeProducers: async (...args) => await inspect.describeProducers(open(), ...args),
    describeOpenTransactions: async (...args) => await transactions.describeOpenTransactions(open(), ...args),
    findOpenTransaction: async (...args) => await transactions.findOpenTransaction(open(), ...args),
    abortTransaction: async (...args) => await transactions.abortTransaction(open(), ...args),
  };
}

async function listDeniedTopics(pool: ConnectionPool, names: readonly string[]): Promise<readonly string[]> {
  const validNames = names.filter((name) => /^[\w.-]{1,249}$/.test(name));
  if (validNames.length === 0) return [];
  const { errors } = await describeCluster(pool, validNames);
  return validNames.filter((name) => errors.get(name)?.name === 'TOPIC_AUTHORIZATION_FAILED');
}

/** Brokers reject an ApiVersions request without a software name and version. */
const clientSoftware = { clientSoftwareName: 'eddy', clientSoftwareVersion: 'unknown' };

/** The level of a feature (KIP-584): 0 if it is off, undefined if the brokers do not support it. */
async function featureLevel(pool: ConnectionPool, feature: string): Promise<number | undefined> {
  const versions = await pool.request(apiVersionsApi, 'any', clientSoftware);
  pool.check(versions.errorCode);
  if (!versions.supportedFeatures.some(({ name }) => name === feature)) return undefined;
  return versions.finalizedFeatures.find(({ name }) => name === feature)?.maxVersionLevel ?? 0;
}
