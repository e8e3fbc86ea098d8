import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { HostMonitor } from '../../../../webview/page/hostMonitor.ts';

describe('HostMonitor', () => {
  let monitor: HostMonitor;
  let pingCount: number;
  let nowMs: number;

  beforeEach(() => {
    nowMs = 1_000;
    pingCount = 0;
    mock.timers.enable({ apis: ['setInterval'] });
    mock.method(Date, 'now', () => nowMs);
    monitor = new HostMonitor();
    monitor.start(() => pingCount++);
    monitor.recordMessage();
  });

  afterEach(() => mock.reset());

  it('does not ping a host that sends updates', () => {
    for (let second = 0; second < 60; second++) {
      mock.timers.tick(1_000);
      monitor.recordMessage();
    }
    assert.equal(pingCount, 0);
  });

  it('reports a silent host after ten seconds, until its next message', () => {
    mock.timers.tick(9_000);
    assert.equal(monitor.isUnresponsive, false);
    mock.timers.tick(1_000);
    assert.equal(monitor.isUnresponsive, true);
    assert.equal(monitor.lastMessageAt, 1_000);
    monitor.recordMessage();
    assert.equal(monitor.isUnresponsive, false);
  });

  it('sends one ping for each silence', () => {
    mock.timers.tick(60_000);
    assert.equal(pingCount, 1);
    monitor.recordMessage();
    mock.timers.tick(4_000);
    assert.equal(pingCount, 2);
  });

  it('ignores the time in which the machine sleeps', () => {
    mock.timers.tick(4_000);
    nowMs += 8 * 3_600_000;
    mock.timers.tick(2_000);
    assert.equal(monitor.isUnresponsive, false);
  });
});
