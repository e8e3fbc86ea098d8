/** Tests which files and expectations a Test Explorer request runs and reports. */
import assert from 'node:assert/strict';
import { filesToRun, planFile, type TestNode } from '../../../../src/services/run/testPlan.ts';

interface Item extends TestNode<Item> {
  readonly id: string;
  readonly children: Map<string, Item>;
}

function item(id: string, line: number, parent?: Item): Item {
  const created = { id, parent, children: new Map(), range: { start: { line } } };
  parent?.children.set(id, created);
  return created;
}

describe('test run planning', () => {
  const orders = item('orders.kafka', 0);
  const first = item('first', 5, orders);
  const second = item('second', 10, orders);
  const third = item('third', 15, orders);
  const seed = item('seed.kafka', 0);

  /** Returns the name, the last line to run and the reported tests of each file that runs. */
  function plan(include: readonly Item[] | undefined, exclude?: readonly Item[]) {
    const request = { include, exclude };
    return filesToRun(request, [orders, seed]).map((file) => {
      const { lastLine, tests } = planFile(file, request);
      return [file.id, lastLine, tests.map(({ id }) => id).join(' ')];
    });
  }

  it('reports the expectations of a file, or the file itself if it has none', () => {
    assert.deepEqual(plan(undefined), [
      ['orders.kafka', Infinity, 'first second third'],
      ['seed.kafka', Infinity, 'seed.kafka'],
    ]);
  });

  it('runs a file once, down to the last requested expectation', () => {
    assert.deepEqual(plan([second, first]), [['orders.kafka', 10, 'first second']]);
  });

  it('does not report an excluded expectation', () => {
    assert.deepEqual(plan([orders], [second]), [['orders.kafka', Infinity, 'first third']]);
    assert.deepEqual(plan([first, third], [third]), [['orders.kafka', 5, 'first']]);
  });

  it('does not run a file that is excluded, or whose expectations are all excluded', () => {
    assert.deepEqual(plan([first], [orders]), []);
    assert.deepEqual(plan(undefined, [first, second, third]), [['seed.kafka', Infinity, 'seed.kafka']]);
  });
});
