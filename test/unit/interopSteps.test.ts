/** Checks that the steps of the interop tests omit no file and repeat none. */
import assert from 'node:assert/strict';
import { getMaxRetries, interopPhases, noFindings, referenceSteps, selectPhases } from '../interop/steps.ts';
import { findTests } from '../runner/findTests.ts';

describe('the steps of the interop tests', () => {
  const regularSteps = interopPhases.flat();
  const allSteps = [...regularSteps, ...referenceSteps];

  it('run every interop file without the reference stage', () => {
    const included = new Set(regularSteps.flatMap(({ files }) => files));
    assert.deepEqual(
      findTests(['interop/**/*']).filter((file) => !included.has(file)),
      [],
    );
  });

  it('are either essential or remaining', () => {
    const listTitles = (selection: string): readonly string[] =>
      selectPhases(selection)?.flatMap((phase) => phase.map(({ title }) => title)) ?? assert.fail(selection);
    assert.deepEqual(
      [...listTitles('essential'), ...listTitles('remaining')].sort(),
      listTitles('').toSorted(),
    );
  });

  it('run no file twice against the same cluster, and are not empty', () => {
    const runs = allSteps
      .flatMap(({ cluster, files }) => files.map((file) => `${cluster} ${file}`))
      .filter((run) => !run.includes(noFindings));
    assert.deepEqual(runs, [...new Set(runs)]);
    assert.deepEqual(
      allSteps.filter(({ files }) => files.length === 0),
      [],
    );
  });

  it('check the findings in each step that runs the clients against Eddy', () => {
    const clientSteps = regularSteps.filter(
      ({ cluster, files }) => cluster === undefined && files.some((file) => file.includes('/clients/')),
    );
    assert.ok(clientSteps.length > 0);
    for (const { title, files } of clientSteps)
      assert.ok(files.includes(`test/${noFindings}.test.ts`), title);
  });

  it('retry only against Apache Kafka', () => {
    const clusters = allSteps.filter((step) => getMaxRetries(step) > 0).map(({ cluster }) => cluster);
    assert.deepEqual(new Set(clusters), new Set(['apache-kafka', 'apache-kafka-2.8', 'apache-kafka-3.9']));
  });
});
