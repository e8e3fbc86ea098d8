/** Tests which data the diagnosis of a connection receives. The rules have their own tests. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { emptyModel } from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { ClusterService } from '../../../../../src/client/clusterService.ts';
import { getNetworkUsage } from '../../../../../src/client/connection/networkUsage.ts';
import { openFindingSource } from '../../../../../src/services/clusters/live/findingSource.ts';
import type { FindingSource } from '../../../../../src/services/clusters/live/liveFindings.ts';
import { WorkspaceFindingsReader } from '../../../../../src/services/project/workspaceFindingsReader.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { advanceSeconds, LiveHarness } from './liveHarness.ts';
import { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

describe('openFindingSource', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let harness: LiveHarness;
  let disabledRules: readonly string[];
  let hasProject: boolean;

  beforeEach(() => {
    fake = new SharedClusterFake(3, 1);
    harness = new LiveHarness(fake);
    [disabledRules, hasProject] = [[], false];
  });
  afterEach(() => {
    harness.live.dispose();
  });

  function open(overrides: object = {}, isRemote = true): FindingSource {
    return openFindingSource({
      service: { ...fake.service, ...overrides } as ClusterService,
      isRemote,
      live: harness.live,
      l10n: englishLocalizer,
      hasProject: () => hasProject,
      readDisabledRules: async () => disabledRules,
      readCode: async () => emptyModel,
      checkTypeId: () => Promise.reject(new Error('not used')),
    });
  }

  it('follows the permissions of the cluster and of the workspace', () => {
    const [source, readOnly] = [open(), open({ profile: { readOnly: true } })];
    assert.deepEqual([source.canWrite, readOnly.canWrite, source.hasProject], [true, false, false]);
    hasProject = true;
    assert.equal(source.hasProject, true);
  });

  it('sends no request to a shared cluster before the first poll', async () => {
    assert.deepEqual(await open().read(), { findings: [], unavailableRules: [], isPaused: false });
    assert.deepEqual(fake.calls, []);
  });

  it('delays the polls after a diagnosis has exceeded the traffic budget', async () => {
    harness.live.watch(() => ({}));
    await harness.live.updateDemand();
    const read = mock.method(WorkspaceFindingsReader.prototype, 'read', async () => {
      getNetworkUsage(fake.service.profile).receivedBytes += 5_000_000;
      return { findings: [] };
    });
    await open()
      .read()
      .finally(() => read.mock.restore());
    fake.calls = [];
    await advanceSeconds(50);
    assert.equal(fake.count(/ groups$/), 0);
    await advanceSeconds(20);
    assert.notEqual(fake.count(/ groups$/), 0);
  });

  it('reads a local cluster without waiting for a poll', async () => {
    Object.assign(fake, { committed: 0, end: 0 });
    await open({}, false).read();
    assert.equal(fake.count(/^every group$/), 1);
  });

  it('explains the findings of a remote Eddy, until their rule is turned off', async () => {
    const report = { findings: [{ rule: 'future-rule' }] };
    const source = open({ eddy: async () => ({ request: async () => ({ report }) }) });
    assert.match((await source.read()).findings[0]?.message ?? '', /the rule future-rule/);
    disabledRules = ['future-rule'];
    assert.deepEqual((await source.read()).findings, []);
  });

  it('finds a problem in the polled data without a request, and retains its start time', async () => {
    const transaction = {
      transactionalId: 'tx',
      state: 'open',
      startedAt: Date.now() - 600_000,
      topics: [{ topic: 't0', partitions: [0] }],
    } as const;
    fake.service.admin.describeOpenTransactions = async () => [transaction];
    Object.assign(fake, { hasMembers: true, lastStable: fake.committed });
    fake.states.set('g0', 'Stable');
    await harness.show({ openedTopics: ['t0'] });
    await advanceSeconds(24);
    fake.calls = [];
    const source = open();
    const firstReadAt = Date.now();
    await source.read();
    await advanceSeconds(5);
    const { findings, omittedTopicCount } = await source.read();
    assert.deepEqual(
      findings.map(({ rule, since }) => [rule, since]),
      [['open-transaction', firstReadAt]],
    );
    assert.deepEqual([omittedTopicCount, fake.calls], [2, []]);
  });

  it('does not diagnose a group from its last known state', async () => {
    await harness.show();
    fake.states.set('g1', 'Empty');
    fake.coordinator++;
    const listed = await fake.service.polling.listGroups('all');
    fake.service.polling.listGroups = async () => listed.slice(1);
    await harness.live.refresh();
    const read = mock.method(WorkspaceFindingsReader.prototype, 'read', { times: 1 });
    await open().read();
    assert.equal(harness.live.snapshot?.groups[0]?.lastKnown, true);
    assert.deepEqual(
      read.mock.calls[0]?.arguments[0]?.groups.map(({ groupId }) => groupId),
      ['g1'],
    );
  });

  it('limits connectors to the focus, if there is one', async () => {
    await harness.show();
    const connectors = Object.entries({ mine: ['t0'], other: ['t1'], 'shop-cdc': [] });
    const listFocused = async (): Promise<readonly string[]> => {
      const read = mock.method(WorkspaceFindingsReader.prototype, 'read', { times: 1 });
      await open().read();
      const known = read.mock.calls[0]?.arguments[0];
      return connectors
        .filter(([name, topics]) => known?.isConnectorInFocus?.({ name, topics, statusTopic: '', tasks: [] }))
        .map(([name]) => name);
    };
    assert.deepEqual(await listFocused(), ['mine', 'other', 'shop-cdc']);
    await harness.live.focus.setPatterns(['t0', 'shop-*']);
    assert.deepEqual(await listFocused(), ['mine', 'shop-cdc']);
  });

  it('reports an outage instead of diagnosing old data', async () => {
    await harness.show();
    fake.isDown = true;
    await harness.live.refresh();
    await assert.rejects(open().read(), /No broker responds/);
  });
});
