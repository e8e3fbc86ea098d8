/** Tests that rapid switches between clusters leave only the last selected connection open. */
import assert from 'node:assert/strict';
import { AsyncSelection } from '../../../../src/services/clusters/asyncSelection.ts';

class Connection {
  readonly name: string;
  isClosed = false;

  constructor(name: string) {
    this.name = name;
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }
}

/** Returns a connection that opens when `finish` is called. */
function deferredConnection(name: string) {
  const connection = new Connection(name);
  let finish: () => void = () => undefined;
  let fail: () => void = () => undefined;
  const promise = new Promise<Connection>((resolve, reject) => {
    finish = () => resolve(connection);
    fail = () => reject(new Error(name));
  });
  return { connection, open: () => promise, finish: () => finish(), fail: () => fail() };
}

describe('AsyncSelection', () => {
  it('selects the last requested cluster, whichever opens first', async () => {
    const selection = new AsyncSelection<Connection>();
    const [first, second] = [deferredConnection('first'), deferredConnection('second')];
    const selecting = [selection.select(first.open), selection.select(second.open)];
    second.finish();
    first.finish();
    assert.equal(selection.isOpening, true);
    assert.deepEqual(await Promise.all(selecting), [false, true]);
    assert.equal(selection.isOpening, false);
    assert.equal(selection.current, second.connection);
    assert.deepEqual([first.connection.isClosed, second.connection.isClosed], [true, false]);
  });

  it('closes replaced and superseded connections', async () => {
    const selection = new AsyncSelection<Connection>();
    const [first, second, third] = [
      deferredConnection('first'),
      deferredConnection('second'),
      deferredConnection('third'),
    ];
    first.finish();
    await selection.select(first.open);
    const selecting = [selection.select(second.open), selection.select(third.open)];
    second.finish();
    await selecting[0];
    assert.equal(selection.current, first.connection);
    assert.equal(first.connection.isClosed, false);
    third.finish();
    await selecting[1];
    assert.equal(selection.current, third.connection);
    assert.deepEqual([first.connection.isClosed, second.connection.isClosed], [true, true]);
  });

  it('selects nothing if the last request cleared the selection', async () => {
    const selection = new AsyncSelection<Connection>();
    const first = deferredConnection('first');
    const selecting = selection.select(first.open);
    assert.equal(await selection.select(undefined), true);
    first.finish();
    assert.equal(await selecting, false);
    assert.equal(selection.current, undefined);
    assert.equal(first.connection.isClosed, true);
  });

  it('keeps the current cluster if another fails to open, and ignores errors of superseded requests', async () => {
    const selection = new AsyncSelection<Connection>();
    const [first, second, third] = [
      deferredConnection('first'),
      deferredConnection('second'),
      deferredConnection('third'),
    ];
    first.finish();
    await selection.select(first.open);
    const failing = selection.select(second.open);
    second.fail();
    await assert.rejects(failing, /second/);
    assert.equal(selection.current, first.connection);
    const superseded = selection.select(third.open);
    assert.equal(await selection.select(undefined), true);
    third.fail();
    assert.equal(await superseded, false);
  });

  it('closes a connection that opens after close()', async () => {
    const selection = new AsyncSelection<Connection>();
    const late = deferredConnection('late');
    const selecting = selection.select(late.open);
    await selection.close();
    late.finish();
    await selecting;
    assert.equal(late.connection.isClosed, true);
    assert.equal(selection.current, undefined);
  });
});
