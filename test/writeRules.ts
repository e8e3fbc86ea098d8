/**
 * The rule that only an action may change a cluster. A front end that sent the request itself would skip the
 * action's plan, its check for an outdated plan, and its report of a partial failure.
 */

import type { AdminService } from '../src/client/adminService.ts';
import type { ClusterService } from '../src/client/clusterService.ts';
import { isWriteRequest } from '../src/client/connection/writeGuard.ts';
import type { RegistryAdmin } from '../src/client/schemas/registryService.ts';
import { allApis } from '../src/formats/protocol/messages/all.ts';
import { withoutComments } from './tidyRules.ts';

type Member = keyof AdminService | keyof ClusterService | keyof RegistryAdmin;

type ReadingMember =
  | `${'check' | 'describe' | 'find' | 'list' | 'load' | 'offsets' | 'version'}${string}`
  | (
      | 'admin'
      | 'close'
      | 'detectsIdFormat'
      | 'eddy'
      | 'hasResponded'
      | 'idBytes'
      | 'ownTopics'
      | 'polling'
      | 'profile'
      | 'isGroupListPartial'
      | 'url'
    )
  | ('featureLevel' | 'groups' | 'latestVersions' | 'level' | 'lookUp' | 'metadata' | 'read' | 'subjects');

/**
 * These methods are complete actions, so any file may call them. They delete nothing, and they either succeed
 * or throw. A consumer commits only its own position.
 */
type CompleteAction = 'consume' | 'createTopic';

const applyClusterFile = 'services/project/applyClusterFile';
const subjectCopy = 'services/admin/subjectCopy';

/** The files of `src` that may call each writing method. The type check fails if a new method is missing. */
const callersByMethod: Record<Exclude<Member, ReadingMember | CompleteAction>, readonly string[]> = {
  abortTransaction: ['services/admin/transactionAbort'],
  alterBrokerConfigs: ['services/admin/configChange'],
  alterGroupOffsets: [
    'client/groups/resetOffsets',
    'client/groups/skipMessage',
    // A CONSUMER block with a group commits its own position.
    'services/run/expectations/checkExpectation',
  ],
  alterShareOffsets: ['client/groups/resetOffsets'],
  alterTopicConfigs: ['services/admin/configChange'],
  cancelReassignments: ['services/admin/moveCancellation'],
  createAcls: ['editor/explorer/aclActions', applyClusterFile],
  createPartitions: ['services/admin/topicChange'],
  delete: ['services/admin/schemaDeletion'],
  deleteAcls: ['services/admin/aclDeletion'],
  deleteGroupOffsets: ['client/groups/deleteOffsets'],
  deleteGroups: ['client/groups/deleteGroup'],
  deleteRecords: ['services/admin/purge'],
  deleteShareOffsets: ['client/groups/deleteOffsets'],
  deleteTopics: ['services/admin/topicDeletion'],
  electPreferredLeaders: ['editor/explorer/topicActions'],
  produce: ['client/produce/streamPublisher'],
  producePacked: ['client/produce/streamPublisher'],
  register: [
    'client/schemas/registerSource',
    'client/schemas/versionRegistrar',
    applyClusterFile,
    subjectCopy,
  ],
  removeMembers: ['client/groups/removeMembers'],
  setLevel: [
    'editor/schemas/changeSubjects',
    'client/schemas/versionRegistrar',
    applyClusterFile,
    subjectCopy,
  ],
};

/** Other objects have methods with these names, so their calls need a narrower pattern. */
const callPatterns: Readonly<Record<string, RegExp>> = {
  abortTransaction: /(?<!#deps)\.abortTransaction\(/,
  delete: /registry\??\s*\.delete\(/i,
  produce: /(?<!super|this|producers)\.produce\(/,
  register: /(?<!#deps)\.register\(/,
};

/** The files that implement the methods. Only they may use the definition of a writing API. */
const requestSenders = [
  ...['acls', 'configs', 'elections', 'reassignments', 'topicAdmin', 'transactions'].map(
    (name) => `client/admin/${name}`,
  ),
  ...['classicMember', 'consumerMember', 'groupAdmin', 'membership', 'shareOffsets'].map(
    (name) => `client/groups/${name}`,
  ),
  'client/produce/send/recordSender',
];

/** The read-only mode decides which APIs write. A login precedes that check, and changes nothing. */
const writingApis = allApis
  .filter((api) => isWriteRequest(api, { allowAutoTopicCreation: false }))
  .map(({ name }) => name)
  .filter((name) => !name.startsWith('Sasl'));

const restrictions: readonly { readonly pattern: RegExp; readonly files: readonly string[] }[] = [
  ...Object.entries(callersByMethod).map(([method, files]) => ({
    pattern: callPatterns[method] ?? new RegExp(`(?<!super)\\.${method}\\(`),
    files,
  })),
  { pattern: new RegExp(`\\b(?:${writingApis.join('|')})Api\\b`, 'i'), files: requestSenders },
  { pattern: /\bnew StreamPublisher\b/, files: ['client/produce/publishPipeline'] },
];

/** The brokers and the wire format receive and define the requests, and `clusterAdmin.ts` only delegates. */
const exemptPaths = /^src\/(?:cluster\/|formats\/|client\/admin\/clusterAdmin\.ts)/;

export function findWritesOutsideActions(path: string, text: string): readonly string[] {
  if (exemptPaths.test(path)) return [];
  const code = withoutComments(text);
  return restrictions.flatMap(({ pattern, files }) => {
    const match = pattern.exec(code);
    if (match === null || files.some((file) => path === `src/${file}.ts`)) return [];
    return [`${path} may not use "${match[0]}". Use the implementation in ${files.join(' or ')}`];
  });
}
