/** Tests which clients the brokers hold after the process look-up and the user's requests. */
import assert from 'node:assert/strict';
import { ClientHold } from '../../../../src/cluster/broker/hold/clientHold.ts';
import { Timers } from '../../../../src/cluster/broker/timers.ts';
import type { ClientActivity } from '../../../../src/cluster/diagnosis/events.ts';
import { HoldSelector } from '../../../../src/cluster/server/holdSelector.ts';

const process = { id: 1, pid: 100, program: 'src/billing.mjs' };
const client = { connectionId: 1, clientId: 'alice', family: 'java' } as const;
const connection = { clientId: 'alice', software: { name: '', version: '' } };
const consumer = { groupId: 'billing', clientId: 'alice', isHeld: true };
const idleMs = 60_000;

function connectDebuggedProcess() {
  const timers = new Timers(0);
  const hold = new ClientHold(timers, () => {});
  const events: ClientActivity[] = [];
  const selector = new HoldSelector({
    hold,
    run: (action) => action(),
    now: () => 0,
    emit: (event) => events.push(event),
  });
  selector.observe({ type: 'processFound', at: 0, client, process }, () => connection);
  selector.observe({ type: 'debuggerChanged', at: 0, process, mayHaveDebugger: true }, () => connection);
  const survivesSilence = (): boolean => {
    timers.advanceTo(timers.now + idleMs);
    return hold.retainsIdleConnection(connection, idleMs);
  };
  return { timers, hold, selector, events, survivesSilence };
}

describe('HoldSelector', () => {
  it('holds a process with a debugger only while the option is on', () => {
    const { selector, survivesSilence } = connectDebuggedProcess();
    assert.equal(survivesSilence(), false);
    selector.setDebuggedProcesses(true);
    assert.equal(survivesSilence(), true);
    selector.setDebuggedProcesses(false);
    assert.equal(survivesSilence(), false);
  });

  it('skips a process whose pauses the editor reports, also after the restore of a snapshot', () => {
    const cases = [
      { pids: [100], includesNode: false, isHeld: false },
      { pids: [], includesNode: true, isHeld: false },
      { pids: [200], includesNode: false, isHeld: true },
    ];
    for (const { isHeld, ...targets } of cases) {
      const { selector, survivesSilence } = connectDebuggedProcess();
      selector.setDebuggedProcesses(true, targets);
      const restored = connectDebuggedProcess();
      restored.selector.copyFrom(selector);
      assert.deepEqual([survivesSilence(), restored.survivesSilence()], [isHeld, isHeld]);
    }
  });

  it('releases a silent member after its process has been running again for long', () => {
    const { selector, timers, hold } = connectDebuggedProcess();
    const sessionMs = 30_000;
    const session = { deadline: 'session', id: 'billing', memberId: 'alice-1' } as const;
    const isHeldAfterRunning = (seconds: number): boolean => {
      for (let second = 0; second < seconds; second++) {
        timers.advanceTo(timers.now + 1_000);
        hold.presence.findProcess(connection)?.onRequest();
      }
      return hold.postpones(session, sessionMs, timers.now - sessionMs);
    };
    selector.setDebuggedProcesses(true);
    hold.presence.onOpened(connection);
    hold.presence.onResponse(connection, 'Heartbeat', { groupId: 'billing', memberId: 'alice-1' }, {});
    timers.advanceTo(10_000);
    assert.equal(isHeldAfterRunning(60), true);
    assert.equal(isHeldAfterRunning(60), false);
  });

  it('reports a hold once, and its end at the exit', () => {
    const { selector, events } = connectDebuggedProcess();
    selector.setDebuggedProcesses(true);
    selector.setDebuggedProcesses(true);
    selector.observe({ type: 'processExited', at: 0, process }, () => connection);
    assert.deepEqual(
      events,
      [true, false].map((isHeld) => ({ type: 'processHoldChanged', at: 0, process, isHeld })),
    );
    assert.deepEqual(selector.list(), []);
  });

  it('does not count a leap of the clock as a pause', () => {
    const { selector, timers, hold } = connectDebuggedProcess();
    selector.setDebuggedProcesses(true);
    timers.leap(idleMs);
    assert.equal(hold.retainsIdleConnection(connection, idleMs), false);
  });

  it('continues the holds after the restore of a snapshot', () => {
    const previous = connectDebuggedProcess();
    previous.selector.setDebuggedProcesses(true);
    previous.selector.setConsumer(consumer);
    const { selector } = connectDebuggedProcess();
    selector.copyFrom(previous.selector);
    assert.deepEqual(selector.list(), previous.events);
  });

  it('limits the number of held consumers', () => {
    const { selector } = connectDebuggedProcess();
    for (let index = 0; index < 100; index++) selector.setConsumer({ ...consumer, clientId: `${index}` });
    assert.throws(() => selector.setConsumer(consumer), /at most 100 consumers/);
    selector.setConsumer({ ...consumer, clientId: '0', isHeld: false });
    assert.doesNotThrow(() => selector.setConsumer(consumer));
  });
});
