/** Tests each way in which a consumer gives up a partition. The next one starts after 60 s. */
import assert from 'node:assert/strict';
import type { Closure } from '../../../../../src/base/kafka/closureIndex.ts';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import {
  Connection,
  type GroupEvidence,
} from '../../../../../src/cluster/diagnosis/connections/connection.ts';
import type { MemberRemoved } from '../../../../../src/cluster/diagnosis/events.ts';
import {
  classifyRelease,
  type Release,
} from '../../../../../src/cluster/diagnosis/history/classifyRelease.ts';
import type { Claim } from '../../../../../src/cluster/diagnosis/history/handovers.ts';
import { fakeClient } from '../fakeCluster.ts';

interface Facts {
  readonly family?: ClientFamily;
  readonly evidence?: GroupEvidence;
  /** By default, the connection closes after 10 s. Omitted for an open one. */
  readonly closure?: Partial<Closure>;
  /** Omitted for a manual assignment. */
  readonly member?: Partial<Claim['member']>;
  /** The part of the previous consumer that also takes the partition. */
  readonly same?: 'connection' | 'member';
  readonly committedAt?: number;
  readonly hasPolledUncommitted?: boolean;
}

function classify(facts: Facts): Release {
  const { family = 'librdkafka', same, committedAt = 0, hasPolledUncommitted = false } = facts;
  const connection = new Connection(fakeClient('app', family), 0);
  const closure = {
    at: 10_000,
    isClosedByBroker: false,
    isJavaMember: false,
    fetchSession: undefined,
    siblings: [],
  };
  connection.closure = facts.closure && { ...closure, ...facts.closure };
  connection.evidence = facts.evidence;
  const newMember = { joinedAt: 0, isStatic: false, removal: undefined };
  const member = facts.member && { ...newMember, ...facts.member };
  const next = {
    connection: same === 'connection' ? connection : new Connection(connection.client, 0),
    member: same === 'member' ? member : newMember,
  };
  return classifyRelease({
    previous: { connection, member },
    next,
    committedAt,
    hasPolledUncommitted,
    at: 60_000,
  });
}

function removed(cause: MemberRemoved['cause'], at: number, clientReason?: string): Facts {
  return {
    member: { removal: { type: 'memberRemoved', groupId: 'a', memberId: 'app-1', cause, at, clientReason } },
  };
}

const cases: Readonly<Record<Release, Readonly<Record<string, Facts>>>> = {
  stopped: {
    'leaves and disconnects': { ...removed('left', 8_000), closure: {} },
    'has just left': removed('left', 59_000),
    'leaves with an ordinary reason': removed('left', 0, 'the consumer is being closed'),
    'leaves, and is KafkaJS': { ...removed('left', 0), family: 'kafkajs' },
    'leaves, and is a Go client': { ...removed('left', 0), family: 'go' },
    'commits and disconnects without a membership': { closure: {}, committedAt: 8_000 },
    'is static, and commits another partition last': {
      closure: {},
      member: { isStatic: true, commitSentAt: 9_000 },
    },
    'ends its fetch session while it is idle': { closure: { fetchSession: 'closed' } },
  },
  reassigned: {
    'still runs': { member: {} },
    'reconnects as the same member': { member: {}, closure: {}, same: 'member' },
    'can be a tool that still reads': { evidence: 'position' },
  },
  silent: {
    'times out while it is connected': removed('sessionTimeout', 5_000),
    'times out before it disconnects': { ...removed('sessionTimeout', 5_000), closure: {} },
    'misses a rebalance while it is connected': { member: { isDropped: true } },
  },
  interrupted: {
    'leaves because of a poll timeout': removed('left', 59_000, 'consumer poll timeout has expired'),
    'leaves without a reason, and stays connected': removed('left', 0),
    'leaves and rejoins': { ...removed('left', 59_000), same: 'connection' },
    'disconnects and then times out': { ...removed('sessionTimeout', 10_000), closure: {} },
    'disconnects and misses a rebalance': { member: { isDropped: true }, closure: {}, same: 'member' },
    'exceeds the rebalance timeout': removed('rebalanceTimeout', 5_000),
    'crashes just after a commit': { member: {}, closure: {}, committedAt: 10_000 },
    'disconnects long after its commit': { closure: {}, committedAt: 7_999 },
    'ends its fetch session without a commit': {
      closure: { fetchSession: 'closed' },
      hasPolledUncommitted: true,
    },
    'can be a tool, but has disconnected': { evidence: 'position', closure: {} },
    'can be a tool, but takes the partition': { evidence: 'position', same: 'connection' },
  },
};

describe('classifyRelease', () => {
  for (const [release, examples] of Object.entries(cases)) {
    for (const [title, facts] of Object.entries(examples))
      it(`returns ${release} if the consumer ${title}`, () => assert.equal(classify(facts), release));
  }
});
