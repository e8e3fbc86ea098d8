/** Tests how the client detects that the quorum has lost its majority. */
// @slow

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { MajorityWatch } from '../../../../src/client/connection/majorityWatch.ts';
import { describeCluster } from '../../../../src/client/connection/metadata.ts';
import { describeQuorumApi } from '../../../../src/formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const eddyClusterId = 'EddyOEVBNTcwNTJENDM2Qg';
const quorum = { errorCode: 0, errorMessage: null, leaderId: 1, leaderEpoch: 3, highWatermark: 0 };

describe('MajorityWatch', () => {
  let broker: FakeBroker;
  let quorumRequestCount: number;
  let pools: readonly ConnectionPool[];

  afterEach(async () => {
    for (const pool of pools) await pool.close();
    broker.close();
  });

  /**
   * Polls until the majority is reported missing, at most `maxPolls` times. Returns whether there is a
   * majority.
   */
  async function pollMajority(
    clusterId: string,
    reports: { leader?: boolean; anything?: boolean },
    maxPolls = 10,
  ): Promise<boolean> {
    let isSilent = false;
    quorumRequestCount = 0;
    const partition = { ...quorum, partitionIndex: 0, currentVoters: [], observers: [] };
    const leader = { errorCode: 0, errorMessage: null, topics: [{ topicName: '', partitions: [partition] }] };
    broker = await FakeBroker.start(
      handleApi(metadataApi, 7, () => (isSilent ? undefined : { ...broker.metadata('t'), clusterId })),
      handleApi(describeQuorumApi, 0, () => {
        quorumRequestCount += 1;
        return reports.leader === true ? leader : undefined;
      }),
    );
    const profile = { id: 'x', name: 'x', bootstrapServers: [broker.address] };
    const [pool, quorumPool] = [
      new ConnectionPool(profile, { clientId: 'x' }),
      new ConnectionPool(profile, { clientId: 'x' }),
    ];
    pools = [pool, quorumPool];
    await describeCluster(pool, []);
    isSilent = reports.anything === false;
    const watch = new MajorityWatch(pool, quorumPool);
    for (let polls = 0; polls < maxPolls && watch.hasMajority(); polls++) await sleep(100);
    return watch.hasMajority();
  }

  it('reports a lost majority if brokers respond but none reports a quorum leader', async () => {
    assert.equal(await pollMajority(eddyClusterId, {}, 300), false);
  });

  it('reports a majority if a broker reports a quorum leader', async () => {
    assert.equal(await pollMajority(eddyClusterId, { leader: true }), true);
  });

  it('assumes a majority while a busy cluster does not respond at all', async () => {
    assert.equal(await pollMajority(eddyClusterId, { anything: false }), true);
  });

  it('assumes a majority on clusters other than Eddy, where elections may take longer', async () => {
    assert.equal(await pollMajority('MkU3OEVBNTcwNTJENDM2Qg', {}), true);
    assert.equal(quorumRequestCount, 0);
  });
});
