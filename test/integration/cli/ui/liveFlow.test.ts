/** Tests the work that `LiveFlow` does while no view is open. */
import assert from 'node:assert/strict';
import { LiveFlow } from '../../../../src/views/dashboard/flow/liveFlow.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeFlowCode } from '../../../unit/views/dashboard/flow/fakeFlowCode.ts';
import { useFolderFixture } from './folderFixture.ts';

describe('LiveFlow', () => {
  const { folder, startEddy, open, defer } = useFolderFixture();

  async function start(overrides: Partial<ConstructorParameters<typeof LiveFlow>[0]>) {
    const { access, live } = (await open((await startEddy()).profile)).cluster;
    const current = await eventually('the connection', () => access.current);
    const flow = new LiveFlow({
      clusters: { current, remote: undefined, onDidChange: () => ({ dispose: () => {} }) },
      live,
      flowCode: new FakeFlowCode(),
      stateFolder: folder.root,
      warn: assert.fail,
      ...overrides,
    });
    defer(async () => flow.dispose());
    await flow.refresh();
    return { flow, live };
  }

  it('starts no scan while no application has connected', async () => {
    const flowCode = new FakeFlowCode();
    await start({ flowCode });
    assert.equal(flowCode.readCount, 0);
  });

  it('knows a connector that has no client, as Flow does', async () => {
    const sink = { name: 'archive', statusTopic: 'status', state: 'STOPPED', tasks: [], topics: ['orders'] };
    const connect = { connectors: [sink], workerTopics: [], hasWorker: true };
    const { flow, live } = await start({ findings: { state: { connect } } });
    const watch = live.watch();
    defer(async () => watch.dispose());
    await eventually('the snapshot', () => live.snapshot);
    assert.deepEqual(
      flow.graph.edges.map(({ service }) => service),
      ['connector:archive'],
    );
  });
});
