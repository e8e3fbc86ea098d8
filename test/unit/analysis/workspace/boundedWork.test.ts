/**
 * Checks that the work of a scan is linear in the project size, and that reaching a limit keeps the names
 * found so far. Work is counted in steps, not time.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  defaultLimits,
  type ScanLimits,
} from '../../../../src/analysis/workspace/analysis/folderAnalysis.ts';
import { FolderScan, type FolderScanResult } from '../../../../src/analysis/workspace/folderScan.ts';
import { isShortRun } from '../../../shortRun.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { cyclicProject, type Links, languages, plantedTopic } from './cyclicProjects.ts';
import { producerSource, TestFolder } from './testFolder.ts';

const maxStepsPerModule = 2_500;
const shortRuns = [{ size: 12, numRuns: 1 }];
const fullRuns = [
  { size: 4, numRuns: 3 },
  { size: 20, numRuns: 2 },
  { size: 100, numRuns: 1 },
];

async function scan(
  files: Readonly<Record<string, string>>,
  limits: Partial<ScanLimits> = {},
): Promise<FolderScanResult> {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write(files);
    return await new FolderScan(folder.root, installedGrammars, {
      limits: { ...defaultLimits, ...limits },
    }).scan();
  } finally {
    folder.remove();
  }
}

const listNames = ({ files }: FolderScanResult) =>
  files.flatMap(({ names }) => names.map(({ name }) => name));
const listProblems = ({ skipped }: FolderScanResult) =>
  skipped.map(({ path, reason }) => `${path} ${reason}`);

describe('the work of a scan', () => {
  const link: fc.Arbitrary<Links> = fc.tuple(fc.nat(999), fc.nat(999));

  for (const language of languages)
    it(`is linear in ${language} projects with cyclic constants, functions and wrappers`, async () => {
      const isLinear = async (links: readonly Links[]) => {
        const result = await scan(cyclicProject(language, links));
        assert.ok(
          result.steps <= links.length * maxStepsPerModule,
          `${result.steps} steps for ${links.length} modules`,
        );
        // A chain through dozens of files may reach the depth limit.
        assert.deepEqual(
          listProblems(result).filter((problem) => !problem.endsWith('incomplete')),
          [],
        );
        assert.ok(listNames(result).includes(plantedTopic));
      };
      for (const { size, numRuns } of isShortRun ? shortRuns : fullRuns) {
        const projects = fc.array(fc.noBias(link), { minLength: size, maxLength: size });
        await fc.assert(fc.property(projects, isLinear), { numRuns, endOnFailure: true });
      }
    });

  it('is small where files pass a class literal of the same name to one helper', async () => {
    const test = (id: number) =>
      `import org.testcontainers.redis.Cache;\nimport tools.Fixtures;\nclass T${id} { static final Cache cache = Fixtures.open(Cache.class); }`;
    const helper =
      'import org.springframework.util.Assert;\nimport org.testcontainers.kafka.KafkaContainer;\nenum Fixtures { A; static <C> C open(Class<C> type) { return of(type).createContainer(type); } }';
    const tests = Array.from({ length: 8 }, (_, id) => [`tests/T${id}.java`, test(id)]);
    const result = await scan({ 'tools/Fixtures.java': helper, ...Object.fromEntries(tests) });
    assert.ok(result.steps < 9 * maxStepsPerModule, `${result.steps} steps`);
    assert.deepEqual([listNames(result), listProblems(result)], [[], []]);
  });

  it('keeps the literals of a file that exhausts its budget, and analyses the other files fully', async () => {
    const constants = Array.from(
      { length: 100 },
      (_, id) => `const t${id} = 'c${id}';\nproducer.send({ topic: t${id}, messages: [] });\n`,
    );
    const result = await scan(
      {
        'a.ts': `${producerSource()}${constants.join('')}producer.send({ topic: 'literal', messages: [] });`,
        'b.ts': producerSource('b'),
      },
      { maxStepsPerFile: 50 },
    );
    assert.deepEqual(listProblems(result), ['a.ts incomplete']);
    assert.deepEqual(
      listNames(result).filter((name) => ['c0', 'c99', 'literal', 'b'].includes(name)),
      ['c0', 'literal', 'b'],
    );
  });

  it('reports the files that are left when the budget of the scan is exhausted', async () => {
    const result = await scan(
      { 'a.ts': producerSource('a'), 'b.ts': producerSource('b'), 'c.ts': 'export {};' },
      { maxStepsPerScan: 1 },
    );
    assert.deepEqual([listNames(result), listProblems(result)], [['a'], ['b.ts incomplete']]);
  });
});
