/** Events without `vscode`. */
import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { Emitter } from '../../../../src/base/async/emitter.ts';

describe('Emitter', () => {
  it('calls a listener once per registration, until that registration is disposed', () => {
    const emitter = new Emitter<number>();
    const event: vscode.Event<number> = emitter.event;
    const values: number[] = [];
    const listener = (value: number) => values.push(value);
    const first = event(listener);
    event(listener);
    emitter.fire(1);
    first.dispose();
    emitter.fire(2);
    emitter.dispose();
    emitter.fire(3);
    assert.deepEqual(values, [1, 1, 2]);
  });

  it('skips listeners that are added or removed while it fires', () => {
    const emitter = new Emitter();
    const calls: string[] = [];
    emitter.event(() => {
      calls.push('first');
      removed.dispose();
      emitter.event(() => calls.push('added'));
    });
    const removed = emitter.event(() => calls.push('removed'));
    emitter.fire();
    assert.deepEqual(calls, ['first']);
  });

  it('does not hide the error of a listener', () => {
    const emitter = new Emitter();
    emitter.event(() => assert.fail('broken'));
    assert.throws(() => emitter.fire(), /broken/);
  });
});
