/** Tests the names of services in the details of a message and in a trace. */
import assert from 'node:assert/strict';
import type { ObservedProcess } from '../../../../../src/cluster/diagnosis/connections/clientProcess.ts';
import type { DeliveryState } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { ServiceNames } from '../../../../../src/services/flow/serviceNames.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { createGroup, createInput, createPublisher } from '../../../services/flow/flowSamples.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

const orders: ObservedProcess = { id: 1, pid: 1, program: 'main', folder: '/shop/orders', isRunning: true };
const billing: ObservedProcess = {
  id: 2,
  pid: 2,
  program: 'main',
  folder: '/shop/billing',
  isRunning: false,
};
const groupProcesses = { orders, invoices: billing, audit: undefined };

function createNames(): ServiceNames {
  const publishers = [orders, billing].map((process) => ({
    ...createPublisher('sarama', 'events'),
    rate: 0,
    isConnected: false,
    process,
  }));
  const groups = Object.entries(groupProcesses).map(([groupId, process]) => ({
    ...createGroup(groupId, ['events'], { status: 'stopped' }),
    processes: process && [{ groupId, process }],
  }));
  const code = { orders: { writes: ['events'] }, billing: { writes: ['events'] } };
  return new ServiceNames({
    ...createInput(code, { topics: { events: 1 }, publishers, groups }),
    services: Object.keys(code).map((name) => ({ name, root: '/shop', folder: name })),
  });
}

describe('the services of a message', () => {
  const clock = useFakeClock();
  const position = { topic: 'events', partition: 0, offset: 0 };
  let page: MessagesPage;

  afterEach(() => page.session.close());

  /** Adds one message for each process, and selects the first one. */
  async function open(processes: readonly ObservedProcess[], state: DeliveryState): Promise<void> {
    page = new MessagesPage(clock);
    page.serviceNames = createNames();
    await page.createTopics('events');
    await page.cluster.add(processes.map((_, offset) => record(offset, { topic: 'events', key: '13' })));
    const deliveries = Object.keys(groupProcesses).map((group) => ({ group, state, isExceptional: false }));
    const histories = processes.map((publisherProcess) => ({
      publisher: 'sarama',
      publisherProcess,
      deliveries,
    }));
    const request = async () => ({ histories, partitions: [] });
    Object.assign(page.cluster.connection.service, { eddy: async () => ({ request }) });
    await page.read('events');
    await page.send({ type: 'selectRecord', position, all: false });
  }

  const selected = () => page.last('deliveries').deliveries.selected?.history;
  const listGroups = () => selected()?.deliveries.map(({ service, processState }) => [service, processState]);

  it('names the publisher and the groups, with the process state for a waiting message', async () => {
    await open([billing], 'waiting');
    assert.equal(selected()?.service, 'billing');
    assert.deepEqual(listGroups(), [
      [undefined, 'silent'],
      ['billing', 'exited'],
      [undefined, undefined],
    ]);
  });

  it('omits the process state for a committed message', async () => {
    await open([billing], 'committed');
    assert.deepEqual(listGroups()?.[1], ['billing', undefined]);
  });

  it('distinguishes the publishers of a trace that share a client ID', async () => {
    const earlierRun = { ...orders, id: 3 };
    const tool = { ...orders, id: 4, program: '/usr/bin/kcat' };
    await open([orders, billing, earlierRun, tool], 'waiting');
    await page.send({ type: 'startTrace', position, names: ['key'] });
    const steps = page.last('deliveries').deliveries.rows.map(({ history }) => history);
    assert.deepEqual(
      steps.map(({ service }) => service),
      ['orders', 'billing', 'orders', undefined],
    );
    assert.equal(steps[0]?.deliveries[1]?.service, 'billing');
  });
});
