import assert from 'node:assert/strict';
import {
  type FileOperation,
  StorageQueue,
  type StorageStep,
} from '../../../../../src/cluster/broker/storage/storageQueue.ts';

/** Formats each step as a string, with its sequences separated by `|`. */
function formatSteps(steps: readonly StorageStep[]): string[] {
  return steps.map((step) => step.map((sequence) => sequence.map(formatOperation).join(', ')).join(' | '));
}

function formatOperation(operation: FileOperation): string {
  const { kind, path } = operation;
  return kind === 'append' ? `${path}+${Buffer.concat(operation.parts)}` : `${kind} ${path}`;
}

describe('StorageQueue', () => {
  it('counts the bytes that were taken as unwritten until they are written', () => {
    const queue = new StorageQueue();
    const storage = queue.forDirectory('node-1');
    storage.append('t-0/0.log', Buffer.alloc(5));
    queue.take();
    storage.append('t-0/0.log', Buffer.alloc(2));
    assert.equal(queue.unwrittenBytes, 7);
    queue.writtenCount = 1;
    assert.equal(queue.unwrittenBytes, 2);
  });

  it('combines operations on user topics from all nodes into one step', () => {
    const queue = new StorageQueue();
    const [node1, node2] = [queue.forDirectory('node-1'), queue.forDirectory('node-2')];
    for (const letter of ['a', 'b']) {
      node1.append('t-0/0.log', Buffer.from(letter));
      node2.append('t-0/0.log', Buffer.from(letter));
    }
    node1.replace('t-0/0.index', Buffer.from('i'));
    node1.append('t-0/2.log', Buffer.from('c'));
    assert.equal(queue.operationCount, 6);
    assert.equal(queue.pendingBytes, 6);
    assert.deepEqual(formatSteps(queue.take()), [
      'node-1/t-0/0.log+ab, replace node-1/t-0/0.index, node-1/t-0/2.log+c | node-2/t-0/0.log+ab',
    ]);
    assert.deepEqual([queue.isEmpty, queue.pendingBytes, queue.operationCount], [true, 0, 6]);
  });

  it('writes the log starts of each node once, before its epoch checkpoints', () => {
    const queue = new StorageQueue();
    for (const partition of ['t-0', 't-1', 't-2'])
      for (const node of ['a', 'b']) {
        queue.forDirectory(node).replace('log-start-offset-checkpoint', Buffer.from(partition));
        queue.forDirectory(node).replace(`${partition}/leader-epoch-checkpoint`, Buffer.from('e'));
      }
    const operations = queue.take().flat(2);
    assert.deepEqual(
      ['a/', 'b/'].map((node) => operations.find(({ path }) => path.startsWith(node))),
      [
        { kind: 'replace', path: 'a/log-start-offset-checkpoint', bytes: Buffer.from('t-2') },
        { kind: 'replace', path: 'b/log-start-offset-checkpoint', bytes: Buffer.from('t-2') },
      ],
    );
    assert.equal(operations.length, 8);
  });

  it('keeps a log start checkpoint that a segment follows, or that is already being written', () => {
    const queue = new StorageQueue();
    const storage = queue.forDirectory('n');
    const writeCheckpoint = (): void => storage.replace('log-start-offset-checkpoint', Buffer.from('x'));
    writeCheckpoint();
    storage.append('t-0/0.log', Buffer.from('a'));
    writeCheckpoint();
    const steps = queue.take();
    storage.replace('t-0/leader-epoch-checkpoint', Buffer.from('e'));
    writeCheckpoint();
    assert.equal(queue.take().length, 2);
    assert.deepEqual(formatSteps(steps), [
      'replace n/log-start-offset-checkpoint',
      'n/t-0/0.log+a',
      'replace n/log-start-offset-checkpoint',
    ]);
  });

  it('never reorders an operation across one that it depends on', () => {
    const queue = new StorageQueue();
    const storage = queue.forDirectory('n');
    const append = (path: string, letter: string): void => storage.append(path, Buffer.from(letter));
    append('t-0/0.log', 'a');
    append('__cluster_metadata-0/0.log', 'm');
    append('__cluster_metadata-0/0.log', 'n');
    append('__consumer_offsets-0/0.log', 'o');
    append('t-0/0.log', 'b');
    storage.replace('checkpoint', Buffer.from('x'));
    append('t-0/0.log', 'c');
    storage.truncate('t-0/0.log', 1);
    append('u-0/0.log', 'd');
    storage.rename('t-0', 't-0-delete');
    storage.remove('t-0-delete');
    append('t-0/0.log', 'e');
    assert.deepEqual(formatSteps(queue.take()), [
      'n/t-0/0.log+a',
      'n/__cluster_metadata-0/0.log+mn',
      'n/__consumer_offsets-0/0.log+o',
      'n/t-0/0.log+b',
      'replace n/checkpoint',
      'n/t-0/0.log+c, truncate n/t-0/0.log | n/u-0/0.log+d',
      'rename n/t-0',
      'remove n/t-0-delete',
      'n/t-0/0.log+e',
    ]);
  });

  it('does not add operations to steps that were already taken', () => {
    const queue = new StorageQueue();
    const storage = queue.forDirectory('n');
    storage.append('t-0/0.log', Buffer.from('a'));
    const taken = queue.take();
    storage.append('t-0/0.log', Buffer.from('b'));
    assert.deepEqual(formatSteps(taken), ['n/t-0/0.log+a']);
    assert.deepEqual(formatSteps(queue.take()), ['n/t-0/0.log+b']);
  });
});
