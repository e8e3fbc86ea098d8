/** Tests the deliveries of a consumer that continues to fetch after its session has expired. */
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import { HistoryScenario } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

const groupId = 'billing';
const marked = 'received 2 sessionTimeout !';
const unmarked = 'received 2 sessionTimeout';
let scenario: HistoryScenario;

function join(family: ClientFamily): PlayedConnection {
  scenario = new HistoryScenario();
  return new PlayedConnection(scenario, 'app', family)
    .heartbeat(groupId)
    .setProcess(1)
    .readOffset(groupId, 0);
}

function expireSession(): void {
  scenario.cluster.now += 45_000;
  scenario.cluster.observe({ type: 'memberRemoved', groupId, memberId: 'app-1', cause: 'sessionTimeout' });
}

describe('The marks after a freeze', () => {
  function rejoin(consumer: PlayedConnection, offset = 0): void {
    consumer.heartbeat(groupId, 'app-2').readOffset(groupId, offset).fetch(offset, 3);
  }

  for (const [title, family, second] of [
    ['end at the last fetch before it', 'java', unmarked],
    ['include the last batch of KafkaJS, whose handler can cause the timeout', 'kafkajs', marked],
  ] as const) {
    it(title, () => {
      const consumer = join(family).fetch(0, 1).fetch(1, 2);
      expireSession();
      rejoin(consumer.fetch(2, 3).fetch(3));
      scenario.expectStates(`${marked}, ${second}, ${unmarked}`);
    });
  }

  it('include the messages of a rejected commit', () => {
    const consumer = join('java').fetch(0, 1);
    expireSession();
    rejoin(consumer.fetch(1, 3).sendCommit(groupId, 2));
    scenario.expectStates(`${marked}, ${marked}, ${unmarked}`);
  });

  it('exclude a backlog that the client has only queued', () => {
    const consumer = join('librdkafka').fetch(0, 3).fetch(3);
    scenario.cluster.now += 5_000;
    scenario.history.addCommit({ topic: 'orders', partition: 0 }, groupId, 1, scenario.cluster.now);
    expireSession();
    rejoin(consumer, 1);
    scenario.expectStates(`committed 1, ${marked}, ${unmarked}`);
  });
});

describe('A new connection that fetches before its consumer rejoins', () => {
  function reconnect(processId: number): { fetcher: PlayedConnection; coordinator: PlayedConnection } {
    join('python').fetch(0, 1).close();
    expireSession();
    const fetcher = new PlayedConnection(scenario, 'app', 'python').fetch(1).setProcess(processId);
    const coordinator = new PlayedConnection(scenario, 'app', 'python');
    return { fetcher, coordinator: coordinator.heartbeat(groupId, 'app-2').setProcess(1) };
  }

  for (const [title, processId, expected] of [
    ['gets the group of its process', 1, 'received 1, received 1'],
    ['gets no group from another process', 2, 'received 1, waiting 0'],
  ] as const) {
    it(`${title} that reads the offset`, () => {
      const { fetcher, coordinator } = reconnect(processId);
      coordinator.readOffset(groupId, 1);
      fetcher.receive(2);
      scenario.expectStates(expected);
    });

    it(`${title} that commits`, () => {
      const { fetcher, coordinator } = reconnect(processId);
      fetcher.receive(2);
      coordinator.sendCommit(groupId, 2);
      scenario.expectStates(expected);
    });
  }

  it('gets no group that reads on another connection', () => {
    const { fetcher, coordinator } = reconnect(1);
    coordinator.readOffset(groupId, 1).fetch(1).sendCommit(groupId, 1);
    fetcher.receive(2);
    scenario.expectStates('received 1, waiting 0');
  });
});
