/**
 * Property tests for classic groups. Members join, time out, restart and leave at random, and appends commit,
 * fail or are lost in a failover. The invariants are checked after every step.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type {
  JoinGroupResponse,
  SyncGroupResponse,
} from '../../../../../src/cluster/broker/group/messageTypes.ts';
import { decodeClassicGroupRecord } from '../../../../../src/cluster/broker/group/records.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { assertError, groupId, protocols, type ResponseCapture, ShardHarness } from './shardHarness.ts';

const partitionCount = 6;
const sessionTimeoutMs = 6_000;
const rebalanceTimeoutMs = 15_000;

const actionNames = [
  'join',
  'work',
  'heartbeat',
  'leave',
  'forget',
  'changeProtocols',
  'pass',
  'commit',
  'timeOut',
  'failAppends',
  'failOver',
] as const;

interface Action {
  readonly name: (typeof actionNames)[number];
  readonly client: number;
  readonly amount: number;
}

const actions: fc.Arbitrary<Action[]> = fc.array(
  fc.record({
    name: fc.oneof(
      { weight: 12, arbitrary: fc.constantFrom('work' as const, 'heartbeat' as const, 'pass' as const) },
      { weight: 3, arbitrary: fc.constantFrom('join' as const, 'commit' as const) },
      { weight: 1, arbitrary: fc.constantFrom(...actionNames) },
    ),
    client: fc.nat({ max: 4 }),
    amount: fc.nat({ max: 4 }),
  }),
  { minLength: 100, maxLength: 300 },
);

/** A minimal protocol client that advances only when an action triggers it. */
interface Client {
  /** Identifies a static member as a partition owner, even when its member ID changes. */
  readonly instanceId: string | null;
  memberId: string;
  generation: number;
  /** The identity under which the client waits for its assignment. */
  owner: string;
  protocols: ReturnType<typeof protocols>;
  joining: ResponseCapture<JoinGroupResponse> | undefined;
  syncing: ResponseCapture<SyncGroupResponse> | undefined;
}

interface PendingRequest {
  readonly response: { readonly responses: readonly unknown[]; readonly hasResponse: boolean };
  readonly startMs: number;
}

class GroupSimulation {
  harness = new ShardHarness({ manual: true });
  readonly clients: Client[] = Array.from({ length: 5 }, (_, index) => ({
    instanceId: index < 2 ? `instance-${index}` : null,
    memberId: '',
    generation: -1,
    owner: '',
    protocols: protocols('range'),
    joining: undefined,
    syncing: undefined,
  }));
  #waiting: PendingRequest[] = [];
  /** generation → partition → owner */
  readonly #owners = new Map<number, Map<number, string>>();
  #hasFailedAppends = false;

  act({ name, client: index, amount }: Action): void {
    const client = this.clients[index] as Client;
    switch (name) {
      case 'join':
        this.#join(client);
        break;
      case 'work':
        for (const peer of this.clients) this.#processResponses(peer);
        break;
      case 'heartbeat':
        // One client skips the heartbeat each time, so that sessions also expire.
        for (const peer of this.clients) if (peer !== client) this.#heartbeat(peer);
        break;
      case 'leave':
        this.harness.leave([{ memberId: client.memberId, groupInstanceId: client.instanceId }]);
        break;
      case 'forget':
        Object.assign(client, { memberId: '', generation: -1, joining: undefined, syncing: undefined });
        break;
      case 'changeProtocols':
        client.protocols = protocols(...(['range', 'sticky'].slice(0, 1 + (amount % 2)) as [string]));
        break;
      case 'pass':
        // Commits are fast, so none is pending while time advances.
        this.harness.commit();
        this.harness.advance(amount * 1_000);
        break;
      case 'commit':
        this.harness.commit(amount);
        break;
      case 'timeOut':
        this.harness.timeOut();
        break;
      case 'failAppends':
        this.#hasFailedAppends ||= this.harness.pendingAppends.length > 0;
        this.harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
        break;
      case 'failOver':
        this.#failOver();
        break;
    }
  }

  /** Checks the invariants. */
  check(): void {
    for (const { response, startMs } of this.#waiting) {
      assert.ok(response.responses.length <= 1, 'a request gets one response');
      const limit = Math.max(rebalanceTimeoutMs, 3_000);
      assert.ok(
        response.hasResponse || this.harness.now - startMs <= limit,
        'a request waits no longer than a rebalance',
      );
    }
    this.#waiting = this.#waiting.filter(({ response }) => !response.hasResponse);
    this.#checkGenerations();
    const { groupState } = this.harness.describe();
    const isSettled = groupState === 'Stable' || groupState === 'Empty';
    if (isSettled && this.harness.pendingAppends.length === 0 && !this.#hasFailedAppends) {
      assert.deepEqual(
        this.harness.restart().describe(),
        this.harness.describe(),
        'the log matches the shard',
      );
    }
  }

  /** Unloads the coordinator and checks that every request has a response. */
  end(): void {
    this.harness.shard.onUnloaded();
    this.harness.fail(errorCodes.NOT_COORDINATOR);
    for (const { response } of this.#waiting)
      assert.equal(response.responses.length, 1, 'every request has a response');
    assert.equal(this.harness.timers.nextDeadline(), undefined);
  }

  #join(client: Client): void {
    const response = this.harness.join({
      memberId: client.memberId,
      groupInstanceId: client.instanceId,
      protocols: client.protocols,
      sessionTimeoutMs,
      rebalanceTimeoutMs,
    });
    client.joining = this.#track(response);
    client.syncing = undefined;
  }

  /** Handles a JoinGroup or SyncGroup response that has arrived. */
  #processResponses(client: Client): void {
    const joined = client.joining?.responses[0];
    const synced = client.syncing?.responses[0];
    if (joined !== undefined) {
      client.joining = undefined;
      if (joined.errorCode === errorCodes.MEMBER_ID_REQUIRED) {
        client.memberId = joined.memberId;
        this.#join(client);
      } else if (joined.errorCode === errorCodes.NONE) this.#onJoined(client, joined);
      else if (joined.errorCode !== errorCodes.REBALANCE_IN_PROGRESS) client.memberId = '';
    } else if (synced !== undefined) {
      client.syncing = undefined;
      if (synced.errorCode === errorCodes.NONE) this.#recordOwnership(client, synced.assignment);
    }
  }

  #onJoined(
    client: Client,
    { memberId, generationId, leader, members, skipAssignment }: JoinGroupResponse,
  ): void {
    client.memberId = memberId;
    client.generation = generationId;
    client.owner = client.instanceId ?? memberId;
    const assigns = leader === memberId && !skipAssignment;
    const assignments = assigns
      ? members.map((member, index) => ({
          memberId: member.memberId,
          assignment: Buffer.from(
            Array.from({ length: partitionCount }, (_, p) => p).filter((p) => p % members.length === index),
          ),
        }))
      : [];
    const response = this.harness.sync(
      {
        memberId,
        groupInstanceId: client.instanceId,
        generationId,
        protocolName: null,
        assignments,
      },
      4,
    );
    client.syncing = this.#track(response);
  }

  #recordOwnership(client: Client, assignment: Buffer): void {
    const { owner } = client;
    let owners = this.#owners.get(client.generation);
    if (owners === undefined) {
      owners = new Map();
      this.#owners.set(client.generation, owners);
    }
    for (const partition of assignment) {
      const other = owners.get(partition);
      assert.ok(other === undefined || other === owner, `${other} and ${owner} own ${partition}`);
      owners.set(partition, owner);
    }
  }

  #heartbeat(client: Client): void {
    const { memberId, instanceId: groupInstanceId, generation: generationId } = client;
    const error = this.harness.heartbeat({ memberId, groupInstanceId, generationId });
    if (error === errorCodes.REBALANCE_IN_PROGRESS && client.joining === undefined) this.#join(client);
    if (error === errorCodes.UNKNOWN_MEMBER_ID) client.memberId = '';
  }

  /** Moves to a new coordinator. Uncommitted records and connections are lost. */
  #failOver(): void {
    this.harness = this.harness.restart({ manual: true });
    this.#waiting = [];
    this.#hasFailedAppends = false;
    for (const client of this.clients) {
      client.joining = undefined;
      client.syncing = undefined;
    }
  }

  #track<T>(response: ResponseCapture<T>): ResponseCapture<T> {
    this.#waiting.push({ response, startMs: this.harness.now });
    return response;
  }

  /** Checks that generations increase by one on each coordinator and never decrease in the log. */
  #checkGenerations(): void {
    const generations = this.harness.events.flatMap((event) =>
      event.type === 'generation' ? [event.generation] : [],
    );
    for (const [index, generation] of generations.entries()) {
      assert.ok(
        index === 0 || generation === (generations[index - 1] ?? 0) + 1,
        'a generation follows the last',
      );
    }
    let last = 0;
    for (const { key, value } of this.harness.log) {
      const record = decodeClassicGroupRecord(key, value);
      if (record.type !== 'group') continue;
      assert.ok(record.group === null || record.group.generation >= last, 'generations in the log only grow');
      last = record.group?.generation ?? 0;
    }
  }
}

describe('classic group properties', () => {
  it('never gives a partition two owners in a generation, decreases the generation or leaves a request pending', async () => {
    await fc.assert(
      fc.property(actions, (steps) => {
        const simulation = new GroupSimulation();
        for (const step of steps) {
          simulation.act(step);
          simulation.check();
        }
        simulation.end();
      }),
      { numRuns: scaleRuns(150) },
    );
  });

  it('becomes stable with an assignment for every member if all members follow the protocol', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 8 }),
        fc.array(fc.nat({ max: 2_999 }), { maxLength: 8 }),
        (count, pauses) => {
          const harness = new ShardHarness();
          const joins = Array.from({ length: count }, (_, index) => {
            harness.advance(pauses[index] ?? 0);
            return harness.joinNew({ sessionTimeoutMs: 60_000 });
          });
          harness.advance(6_000);
          const { generation, ids } = harness.settle(joins);
          assert.equal(generation, 1);
          const { members } = harness.describe(groupId);
          assert.deepEqual(
            members.map(({ memberAssignment }) => memberAssignment[0]),
            ids.map((_, index) => index),
          );
          for (const memberId of ids) assertError(harness.heartbeat({ memberId }), 'NONE');
        },
      ),
    );
  });
});
