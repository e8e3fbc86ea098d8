import assert from 'node:assert/strict';
import { defaultLogConfig } from '../../src/cluster/broker/log/logConfig.ts';
import { createBatch, noon } from '../unit/cluster/broker/log/batches.ts';
import { SimulatedDisk } from './simulatedDisk.ts';
import { SimulatedDisks } from './simulatedDisks.ts';

const log = 'orders-0/0.log';

/**
 * Creates a disk that syncs every 1000 ms. A power cut preserves the given fraction of the unsynced
 * operations.
 */
function createDisk(survivingFraction: number) {
  const clock = { now: 0 };
  const options = { now: () => clock.now, random: () => survivingFraction, syncIntervalMs: 1_000 };
  return { clock, disk: new SimulatedDisk(options) };
}

function readFiles(disk: SimulatedDisk): Record<string, string> {
  return Object.fromEntries(Array.from(disk.open().files, ([path, { bytes }]) => [path, String(bytes)]));
}

describe('SimulatedDisk', () => {
  it('shows all writes to the next process, whether or not they were synced', () => {
    const { disk } = createDisk(0);
    const { storage } = disk.open();
    storage.append(log, Buffer.from('ab'));
    storage.append(log, Buffer.from('cd'));
    storage.truncate(log, 3);
    storage.replace('checkpoint', Buffer.from('1'));
    storage.rename('orders-0', 'orders-0.1-delete');
    assert.deepEqual(readFiles(disk), { 'orders-0.1-delete/0.log': 'abc', checkpoint: '1' });
    storage.remove('orders-0.1-delete');
    assert.deepEqual(readFiles(disk), { 'orders-0.1-delete/0.log': 'abc', checkpoint: '1' });
  });

  it('loses only unsynced writes in a power cut', () => {
    const { clock, disk } = createDisk(0);
    const { storage } = disk.open();
    clock.now = 900;
    storage.append(log, Buffer.from('synced'));
    clock.now = 1_100;
    storage.append(log, Buffer.from(' not synced'));
    storage.replace('checkpoint', Buffer.from('1'));
    assert.equal(disk.cutPower(), 2);
    assert.deepEqual(readFiles(disk), { [log]: 'synced' });
  });

  it("preserves a prefix of each directory's writes, and tears the next append", () => {
    const { disk } = createDisk(0.5);
    const { storage } = disk.open();
    for (const letters of ['aa', 'bb', 'cc']) storage.append(log, Buffer.from(letters));
    storage.append('payments-0/0.log', Buffer.from('dd'));
    assert.equal(disk.cutPower(), 1);
    // The file has its new size, but only part of the new contents.
    assert.deepEqual(readFiles(disk), { [log]: 'aabbc\0', 'payments-0/0.log': 'dd' });
  });

  it('never loses quorum state or writes from before a controlled shutdown', () => {
    const { disk } = createDisk(0);
    const { storage } = disk.open();
    storage.append(log, Buffer.from('a'));
    storage.sync();
    storage.replace('.kafka_cleanshutdown', Buffer.from('7'));
    storage.append(log, Buffer.from('b'));
    storage.replace('__cluster_metadata-0/quorum-state', Buffer.from('vote'));
    assert.equal(disk.cutPower(), 1);
    const kept = { '.kafka_cleanshutdown': '7', '__cluster_metadata-0/quorum-state': 'vote', [log]: 'a' };
    assert.deepEqual(readFiles(disk), kept);
  });

  it('ignores writes from a process that lost power', () => {
    const { disk } = createDisk(0);
    const { storage } = disk.open();
    disk.cutPower();
    storage.append(log, Buffer.from('a'));
    assert.deepEqual(readFiles(disk), {});
  });
});

describe('SimulatedDisks', () => {
  it('counts only the memory of the current process', () => {
    const disks = new SimulatedDisks({ nodes: 1, now: () => 0, random: () => 0, reopened: () => {} });
    const { log } = disks
      .open(1)
      .openLog({ id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' }, 0, defaultLogConfig);
    for (let count = 0; count < 3; count += 1)
      log.appendAsLeader(createBatch('x'.repeat(70_000)), 1, noon, 'client');
    assert.equal(disks.open(1).log('KhO9arq8kuLj1Hsp48vkng', 0)?.logEndOffset, 3);
    const held = disks.memory.heldBytes;
    assert.ok(held > 210_000);
    disks.open(1);
    assert.equal(disks.memory.heldBytes, held);
  });
});
