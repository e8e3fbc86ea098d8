/** Tests which of two partitions is blamed when a Java consumer moves back in both of them. */
import { HistoryScenario } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

/**
 * In a script, `a` and `b` deliver the first message of a partition again, and `A` and `B` commit it.
 * A number is a wait in milliseconds. The expected states are those of `a` and `b`.
 */
type Case = readonly [title: string, script: string, ...expected: readonly string[]];

const oneBroker: readonly Case[] = [
  ['relates responses within 3 ms', 'a 3 b', 'received 2 seek shared', 'received 2 seek shared'],
  ['does not relate later responses', 'a 4 b', 'received 2 seek', 'received 2 seek'],
  ['clears a message that arrives once more alone', 'ab 9 ab 9 b B', 'received 3 seek !', 'committed 1'],
  ['clears nothing after a single common seek', 'ab 9 b B', 'received 2 seek shared', 'committed 3 seek !'],
  [
    'keeps the retries before the common ones',
    'b 9 b 9 ab 9 ab 9 b B',
    'received 3 seek !',
    'committed 3 seek !',
  ],
  [
    'clears nothing while the other message is retried',
    'ab 9 ab 9 a 9 b B',
    'received 4 seek !',
    'committed 4 seek !',
  ],
  [
    'clears nothing early after separate responses',
    'a 1 b 9 a 1 b 9 b 9 b',
    'received 3 seek shared !',
    'received 5 seek !',
  ],
  [
    'does not explain a message that is still retried',
    'a 9 b 9 b 9 aaaaaaa A',
    'committed 9 seek !',
    'received 3 seek !',
  ],
  ['does not explain later retries', 'aaaaaaaa 9 bb B A', 'committed 9 seek !', 'committed 3 seek !'],
  [
    'explains retries that started just before',
    'bb 500 aaaaaa B A',
    'committed 7 seek !',
    'committed 3 seek shared',
  ],
  ['does not explain earlier retries', 'bb 501 aaaaaa B A', 'committed 7 seek !', 'committed 3 seek !'],
  [
    'keeps the mark for half as many deliveries',
    'bb 9 aaaaa B A',
    'committed 6 seek !',
    'committed 3 seek shared !',
  ],
  ['does not explain as many deliveries', 'bb 9 aa B A', 'committed 3 seek !', 'committed 3 seek !'],
];

const twoBrokers: readonly Case[] = [
  ['doubts one seek just after a failure', 'aa A 500 b', 'committed 3 seek !', 'received 2 seek shared'],
  ['does not doubt a later seek', 'aa A 501 b', 'committed 3 seek !', 'received 2 seek'],
  ['does not doubt two seeks after a failure', 'aa A 9 bb', 'committed 3 seek !', 'received 3 seek !'],
  ['doubts one seek just before a failure', 'b 9 aa A', 'committed 3 seek !', 'received 2 seek shared'],
  ['does not take a single seek for a failure', 'a A 9 b', 'committed 2 seek', 'received 2 seek'],
];

function play(script: string, brokerCount: number): HistoryScenario {
  const scenario = new HistoryScenario();
  const consumer = scenario.start();
  const first = new PlayedConnection(scenario);
  const second = brokerCount === 1 ? first : new PlayedConnection(scenario);
  for (const [step] of `ab ${script}`.matchAll(/\d+|\w/g)) {
    if (step === 'a') first.fetch(0, 1, 0);
    else if (step === 'b') second.fetch(0, 1, 1);
    else if (step === 'A') consumer.commit(1, 0);
    else if (step === 'B') consumer.commit(1, 1);
    else scenario.cluster.now += Number(step);
  }
  return scenario;
}

for (const [brokerCount, cases] of [
  [1, oneBroker],
  [2, twoBrokers],
] as const) {
  describe(`Seek (brokers: ${brokerCount})`, () => {
    for (const [title, script, ...expected] of cases) {
      it(title, () => {
        const scenario = play(script, brokerCount);
        for (const [partition, states] of expected.entries()) scenario.expectStates(states, partition);
      });
    }
  });
}
