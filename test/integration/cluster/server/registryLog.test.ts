/** Tests a write of the schema registry whose leader fails between the append and the commit. */
import assert from 'node:assert/strict';
import { RegistryLog } from '../../../../src/cluster/server/registryLog.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { schemasTopic } from '../../../../src/formats/schema/schemasTopic.ts';
import { ScenarioCluster } from '../../../simulation/scenario/scenarioCluster.ts';

function createRecord(id: number) {
  const version = { subject: `subject-${id}`, version: 1 };
  return {
    key: JSON.stringify({ keytype: 'SCHEMA', ...version, magic: 1 }),
    value: JSON.stringify({ ...version, id, schema: '"int"', deleted: false }),
  };
}

describe('RegistryLog', () => {
  let scenario: ScenarioCluster;
  let registryLog: RegistryLog;
  /** Runs once, immediately after the next append. */
  let onAppended: ((leaderId: number) => void) | undefined;

  const getReplica = (nodeId: number) => scenario.replica(nodeId, schemasTopic, 0);
  const findLeaderId = () => scenario.cluster.nodeIds.find((id) => getReplica(id)?.role === 'leader');
  const getLeader = () => getReplica(findLeaderId() ?? -1) ?? assert.fail('no leader');
  const register = () =>
    registryLog.respond(({ highestId }) => ({
      response: highestId + 1,
      records: [createRecord(highestId + 1)],
    }));

  function failOver(leaderId: number): void {
    scenario.kill(leaderId);
    scenario.waitFor('a new leader', () => findLeaderId() !== undefined);
  }

  function run(action: () => void): void {
    action();
    const listener = onAppended;
    if (listener !== undefined && getLeader().log.logEndOffset > getLeader().highWatermark) {
      onAppended = undefined;
      listener(findLeaderId() ?? -1);
    }
    scenario.advance(200);
  }

  beforeEach(async () => {
    scenario = new ScenarioCluster({
      nodes: 3,
      configs: {},
      seed: 1,
      unclean: false,
      syncIntervalMs: undefined,
    });
    scenario.waitFor('the brokers', () => scenario.cluster.isReady);
    registryLog = new RegistryLog({
      cluster: scenario.cluster,
      run,
      written: () => undefined,
      log: assert.fail,
    });
    assert.equal(await register(), 1);
  });

  it('handles the request again if its records were lost', async () => {
    onAppended = (leaderId) => {
      scenario.isolate(leaderId);
      failOver(leaderId);
      const { key, value } = createRecord(2);
      const records = [{ key: Buffer.from(key), value: Buffer.from(value), timestamp: 0 }];
      getLeader().append(encodeBatch({ records }), 'coordinator');
    };
    assert.equal(await register(), 3);
  });

  it('does not repeat a write that the next leader has committed', async () => {
    onAppended = (leaderId) => {
      const { nodeIds } = scenario.cluster;
      scenario.waitFor('the copies', () => nodeIds.every((id) => getReplica(id)?.log.logEndOffset === 2));
      assert.equal(getLeader().highWatermark, 1);
      failOver(leaderId);
    };
    assert.equal(await register(), 2);
    assert.equal(getLeader().log.logEndOffset, 2);
  });
});
