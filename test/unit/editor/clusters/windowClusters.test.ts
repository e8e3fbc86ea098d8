import assert from 'node:assert/strict';
import type { ClusterProfile } from '../../../../src/client/model.ts';
import { summarizeConnecting } from '../../../../src/views/dashboard/clusterSummary.ts';
import { resetUser, stub, user, window, withStubs } from '../fakeVscode.ts';

const { WindowClusters } = await import('../../../../src/editor/clusters/windowClusters.ts');

const saved = { id: 'x1', name: 'staging', bootstrapServers: [] };

function openWindow(loadProfile: () => Promise<ClusterProfile>): InstanceType<typeof WindowClusters> {
  const local = withStubs({ connection: undefined });
  const remotes = { list: [saved], get: () => saved, loadProfile };
  return new WindowClusters(
    local as never,
    remotes as never,
    withStubs({ get: () => saved.id }) as never,
    stub,
  );
}

describe('a window that loads the secrets of its saved cluster', () => {
  beforeEach(resetUser);

  it('is connecting to that cluster until the attempt fails', async () => {
    const clusters = openWindow(() => Promise.reject(new Error('The keyring is locked.')));
    assert.deepEqual([clusters.isConnecting, summarizeConnecting(clusters.choices).name], [true, 'staging']);
    assert.equal(await clusters.pin().connect(), undefined);
    assert.deepEqual([clusters.isConnecting, clusters.choices.selected], [false, 'embedded']);
  });

  it('lets a command wait, instead of offering to start a cluster', async () => {
    const clusters = openWindow(async () => saved);
    const connection = await clusters.pin().connect();
    assert.deepEqual([connection?.service.profile.name, user.messages], ['staging', []]);
    await clusters.close();
  });
});

describe('a command without a running cluster', () => {
  const { showInformationMessage } = window;
  beforeEach(resetUser);
  afterEach(() => void Object.assign(window, { showInformationMessage }));

  function openWith(local: object): InstanceType<typeof WindowClusters> {
    const empty = withStubs({ list: [], get: () => undefined });
    return new WindowClusters(withStubs(local) as never, empty as never, empty as never, stub);
  }

  it('prompts in a dialog, and ends after Cancel even if a cluster runs by then', async () => {
    const local = { connection: undefined };
    let options: unknown;
    window.showInformationMessage = async (_, first) => {
      options = first;
      Object.assign(local, { connection: {} });
    };
    assert.equal(await openWith(local).pin().connect(), undefined);
    assert.deepEqual(options, { modal: true });
  });

  it('continues on the cluster that the dialog has started', async () => {
    const connection = { service: {} };
    const local = { connection: undefined, start: async () => void Object.assign(local, { connection }) };
    window.showInformationMessage = async () => 'Start Cluster';
    assert.equal((await openWith(local).pin().connect())?.service, connection.service);
  });

  it('is connecting while the local cluster starts', () => {
    assert.equal(openWith({ connection: undefined, status: { kind: 'starting' } }).isConnecting, true);
  });

  it('waits for a start that is in progress', async () => {
    const connection = { service: {} };
    const local = { connection: undefined };
    const pendingStart = new Promise(setImmediate).then(() => Object.assign(local, { connection }));
    const connected = await openWith(Object.assign(local, { pendingStart })).pin().connect();
    assert.equal(connected?.service, connection.service);
    assert.deepEqual(user.messages, []);
  });
});
