import assert from 'node:assert/strict';
import { runControlCommand } from '../../../../../src/cluster/server/requests/controlCommands.ts';

type Server = Parameters<typeof runControlCommand>[0];

describe('runControlCommand', () => {
  let calls: string[];
  let server: Server;

  beforeEach(() => {
    calls = [];
    server = {
      nodes: [
        { nodeId: 1, port: 9092, state: 'running' },
        {
          nodeId: 2,
          port: 9093,
          state: 'running',
          networkFault: { kind: 'slow', delayMs: 150 },
          faults: [{ api: 'Fetch', effect: { kind: 'delay', delayMs: 9 }, times: 2 }],
        },
        { nodeId: 3, port: 9094, state: 'killed', networkFault: { kind: 'isolated' } },
      ],
      memory: {
        logBytes: 1,
        residentBytes: 2,
        limitBytes: 3,
        heldBytes: 4,
        full: { cause: { type: 'freeSpace' }, isTemporary: true },
      },
      killNode: (id) => void calls.push(`kill ${id}`),
      stopNode: async (id) => void calls.push(`stop ${id}`),
      startNode: async (id) => void calls.push(`start ${id}`),
      isolateNode: (id) => void calls.push(`isolate ${id}`),
      slowNode: (id, delayMs) => void calls.push(`slow ${id} ${delayMs}`),
      injectFault: (id, fault) => void calls.push(`fault ${id} ${JSON.stringify(fault)}`),
      schemaRegistry: undefined,
      setRegistryAvailable: (isAvailable) => void calls.push(`registry ${isAvailable}`),
      healNode: (id) => void calls.push(`heal ${id}`),
      healAll: () => void calls.push('heal all'),
      advance: (by) => void calls.push(`advance ${by}`),
      resetMessages: async () => {
        calls.push('reset');
        return [];
      },
    };
  });

  for (const [line, expectedCall, output] of [
    ['kill 1', 'kill 1', 'killed 1\n'],
    ['fault registry', 'registry false', 'fault on registry: unavailable\n'],
    ['heal registry', 'registry true', 'healed registry\n'],
    [
      'fault 1 Produce duplicate client-id=a 30% topic=b',
      'fault 1 {"api":"Produce","effect":{"kind":"duplicate"},"clientId":"a","percent":30,"topic":"b"}',
      'fault on 1: Produce duplicate 30% topic=b client-id=a\n',
    ],
    ['reset', 'reset', 'reset\n'],
    ['stop 2', 'stop 2', 'stopped 2\n'],
    ['start 3', 'start 3', 'started 3\n'],
    ['isolate 1', 'isolate 1', 'isolated 1\n'],
    ['  slow  2  500 ', 'slow 2 500', 'slowed 2 by 500 ms\n'],
    ['slow 2', 'slow 2 200', 'slowed 2 by 200 ms\n'],
    [
      'fault 1 produce not_enough_replicas 3',
      'fault 1 {"api":"Produce","effect":{"kind":"error","error":"NOT_ENOUGH_REPLICAS"},"times":3}',
      'fault on 1: Produce NOT_ENOUGH_REPLICAS 3\n',
    ],
    [
      'fault 2 Fetch drop-response',
      'fault 2 {"api":"Fetch","effect":{"kind":"dropResponse"}}',
      'fault on 2: Fetch drop-response\n',
    ],
    [
      'fault 2 Fetch disconnect',
      'fault 2 {"api":"Fetch","effect":{"kind":"disconnect"}}',
      'fault on 2: Fetch disconnect\n',
    ],
    [
      'fault 2 Fetch cut',
      'fault 2 {"api":"Fetch","effect":{"kind":"disconnect"}}',
      'fault on 2: Fetch disconnect\n',
    ],
    [
      'fault 2 Fetch lost-answer',
      'fault 2 {"api":"Fetch","effect":{"kind":"dropResponse"}}',
      'fault on 2: Fetch drop-response\n',
    ],
    [
      'fault 2 Metadata delay=500',
      'fault 2 {"api":"Metadata","effect":{"kind":"delay","delayMs":500}}',
      'fault on 2: Metadata delay=500\n',
    ],
    [
      'fault 3 JoinGroup cut',
      'fault 3 {"api":"JoinGroup","effect":{"kind":"disconnect"}}',
      'fault on 3: JoinGroup disconnect\n',
    ],
    ['heal 2', 'heal 2', 'healed 2\n'],
    ['heal', 'heal all', 'healed all\n'],
    ['advance 7d', 'advance 7d', 'advanced 7d\n'],
  ] as const) {
    it(`runs "${line.trim()}"`, async () => {
      assert.equal(await runControlCommand(server, line), output);
      assert.deepEqual(calls, [expectedCall]);
    });
  }

  it('reports the state of a broker that is already down, and does not change it', async () => {
    assert.equal(await runControlCommand(server, 'kill 3'), '3 is already killed\n');
    assert.equal(await runControlCommand(server, 'stop 3'), '3 is already killed\n');
    assert.deepEqual(calls, []);
  });

  it('prints one status line per broker and one for memory', async () => {
    assert.equal(
      await runControlCommand(server, 'status'),
      [
        'broker 1 127.0.0.1:9092 running',
        'broker 2 127.0.0.1:9093 running slow=150 faults: Fetch delay=9 2',
        'broker 3 127.0.0.1:9094 killed isolated',
        'memory log=1 resident=2 limit=3 held=4 refusing=yes\nnote: The cluster is full, and rejects writes. The disk is almost full. Or free disk space.\n',
      ].join('\n'),
    );
  });

  it('rejects an invalid command, and explains what was expected', async () => {
    for (const [line, expected] of [
      ['kill', /^kill: missing broker ID\. Use one of: 1, 2, 3$/],
      ['isolate 9', /^isolate: unknown broker 9\. Use one of: 1, 2, 3$/],
      ['start x', /^start: unknown broker x\./],
      ['kill 2 3', /^kill 2: unexpected arguments: 3$/],
      ['slow 2 500 ms', /^slow 2: unexpected arguments: ms$/],
      ['fault 2', /^missing API\. Use one of: Produce, Fetch,/],
      ['fault 2 Vote cut', /missing API\./],
      ['fault 2 Produce', /Use an error name, disconnect, drop-response, duplicate, or delay=MS/],
      ['fault 2 Produce hiccup', /^unknown fault hiccup\. Use an error name/],
      ['fault 2 Produce none', /^Unknown Kafka error: NONE\.$/],
      ['fault 2 Produce delay=0', /The delay must be a whole number from 1 to/],
      ['fault 2 Produce cut 0', /The number of requests must be from 1 to/],
      ['fault 2 Produce cut x', /^unknown option x\. Use a number of requests/],
      ['fault 2 Metadata UNKNOWN_SERVER_ERROR', /^Metadata responses cannot return an error/],
      ['fault 2 Produce cut 1 2', /^2 repeats an option/],
      ['fault Produce cut 101%', /percentage must be a whole number from 1 to 100/],
      ['fault Produce cut topic=', /topic must have 1 to 255 characters/],
      ['fault Fetch cut group=billing', /^Fetch faults cannot be limited to a group\. Use a client ID/],
      ['fault Produce duplicate group=billing', /every group receives the copies/],
      ['fault Fetch duplicate', /Use Produce/],
      ['destroy 2', /^unknown command: destroy 2\. Enter help to list all commands$/],
      ['status 2', /^unknown command: status 2\./],
    ] as const) {
      await assert.rejects(runControlCommand(server, line), {
        name: 'UsageError',
        message: expected,
      });
    }
    assert.deepEqual(calls, []);
  });

  it('injects a fault into all brokers if no broker is given', async () => {
    assert.equal(await runControlCommand(server, 'fault Fetch cut'), 'fault on all: Fetch disconnect\n');
    assert.deepEqual(
      calls.map((call) => call.slice(0, 7)),
      ['fault 1', 'fault 2', 'fault 3'],
    );
  });

  it('ignores an empty line, and lists every command in the help', async () => {
    assert.equal(await runControlCommand(server, '  '), '');
    const help = await runControlCommand(server, 'help');
    for (const verb of [
      'kill',
      'stop',
      'start',
      'isolate',
      'slow',
      'fault',
      'heal',
      'advance',
      'status',
      'quit',
    ]) {
      assert.match(help, new RegExp(`^ +${verb}\\b`, 'm'));
    }
    assert.deepEqual(calls, []);
  });
});
