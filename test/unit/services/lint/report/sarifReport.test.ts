/** Tests the SARIF report: conformance to the standard, locations and fixes. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Ajv } from 'ajv';
import type { LocatedName } from '../../../../../src/analysis/workspace/analysis/locatedName.ts';
import { checkTopicName } from '../../../../../src/formats/naming/check.ts';
import {
  defaultConvention,
  type FindingCode,
  type NameContext,
} from '../../../../../src/formats/naming/convention.ts';
import type { CheckedName, LintReport } from '../../../../../src/services/lint/report/lintReport.ts';
import { formatSarifReport, maxSarifResults } from '../../../../../src/services/lint/report/sarifReport.ts';
import { sarifSchema } from '../sarifSchema.ts';

const ajv = new Ajv({ allErrors: true });
const absolute = /^[a-z][a-z0-9+.-]*:\S+$/;
ajv.addFormat('uri', absolute);
ajv.addFormat(
  'uri-reference',
  (uri) => absolute.test(uri) || /^[\w.%~!$&'()*+,;=@-][\w.%~!$&'()*+,;=@/-]*$/.test(uri),
);
const isSarif = ajv.compile(sarifSchema);
const directory = resolve('/work/shop');

interface Sarif {
  readonly runs: readonly {
    readonly tool: {
      readonly driver: { readonly rules: readonly { readonly id: string; readonly helpUri?: string }[] };
    };
    readonly results: readonly SarifResult[];
    readonly invocations: readonly { readonly toolExecutionNotifications: readonly object[] }[];
  }[];
}

interface SarifResult {
  readonly message: { readonly text: string };
  readonly ruleId: FindingCode;
  readonly ruleIndex: number;
  readonly level: string;
  readonly locations: readonly {
    readonly physicalLocation: {
      readonly artifactLocation: { readonly uri: string };
      readonly region: object;
    };
  }[];
  readonly fixes?: readonly {
    readonly artifactChanges: readonly {
      readonly replacements: readonly { readonly deletedRegion: object; readonly insertedContent: object }[];
    }[];
  }[];
}

function checkName(
  name: string,
  location: Partial<LocatedName> = {},
  file = 'a.ts',
  context: NameContext = {},
): CheckedName {
  return {
    file,
    location: {
      name,
      line: 4,
      start: 10,
      end: 10 + name.length,
      isVerbatim: true,
      mention: false,
      ...location,
    },
    hasTeamConfig: true,
    usesConvention: true,
    verdict: 'convention',
    findings: checkTopicName(name, defaultConvention, { service: 'shop', ...context }),
  };
}

function report(names: readonly CheckedName[], skipped: LintReport['skipped'] = [], root = directory) {
  const sarif = JSON.parse(
    formatSarifReport(
      { names, topics: [], fileCount: 1, skipped, unreadableTargets: [] },
      { version: '1.2.3', directory, root },
    ),
  ) as Sarif;
  assert.ok(isSarif(sarif), JSON.stringify(isSarif.errors, undefined, 2));
  const [run] = sarif.runs;
  assert.ok(run !== undefined);
  return run;
}

describe('the SARIF report', () => {
  it('has a result for each finding, with its rule, level and 1-based region', () => {
    const { results, tool } = report([
      checkName('or ders'),
      checkName('a.b', {}, 'b.ts', { existing: ['a_b'] }),
    ]);
    assert.deepEqual(
      results.map(({ ruleId, level }) => [ruleId, level]),
      [
        ['illegal', 'error'],
        ['collision', 'warning'],
        ['missing-segment', 'warning'],
      ],
    );
    for (const { ruleId, ruleIndex } of results) assert.equal(tool.driver.rules[ruleIndex]?.id, ruleId);
    assert.deepEqual(results[0]?.locations[0]?.physicalLocation, {
      artifactLocation: { uri: 'a.ts' },
      region: { startLine: 5, startColumn: 11, endLine: 5, endColumn: 18 },
    });
  });

  it('lists all rules even if there are no results', () => {
    const { results, tool } = report([]);
    assert.deepEqual([results.length, tool.driver.rules.length], [0, 15]);
  });

  it('has a fix only if the suggestion is complete and the name is verbatim', () => {
    const getFixes = (name: CheckedName) => report([name]).results[0]?.fixes;
    const [fix] = getFixes(checkName('shop.order.event.created')) ?? [];
    assert.deepEqual(fix?.artifactChanges[0]?.replacements, [
      {
        deletedRegion: { startLine: 5, startColumn: 11, endLine: 5, endColumn: 35 },
        insertedContent: { text: 'shop.order.event.created.v1' },
      },
    ]);
    assert.equal(getFixes(checkName('shop.order.event.created', { isVerbatim: false })), undefined);
    assert.equal(getFixes(checkName('orders')), undefined, 'the suggestion contains a placeholder');
  });

  it('uses encoded relative paths inside the directory, and file URIs outside it', () => {
    const getUri = (file: string) =>
      report([checkName('or ders', {}, file)]).results[0]?.locations[0]?.physicalLocation.artifactLocation
        .uri;
    assert.equal(getUri('src/a b#1.ts'), 'src/a%20b%231.ts');
    assert.equal(getUri('./src/../a.ts'), 'a.ts');
    assert.equal(getUri(resolve(directory, 'src/a.ts')), 'src/a.ts');
    assert.equal(getUri('../other/a.ts'), pathToFileURL(resolve('/work/other/a.ts')).href);
    assert.equal(getUri('..a/b.ts'), '..a/b.ts');
  });

  it('uses paths relative to the repository root from any working directory', () => {
    const { results } = report([checkName('or ders', {}, 'src/a.ts')], [], resolve(directory, '..'));
    assert.equal(results[0]?.locations[0]?.physicalLocation.artifactLocation.uri, 'shop/src/a.ts');
  });

  it('escapes braces, which SARIF uses for placeholders', () => {
    const { results, invocations } = report([checkName('orders')], [{ path: '{a}.ts', reason: 'large' }]);
    assert.match(results[0]?.message.text ?? '', /Expected format: \{\{service\}\}\.\{\{domain\}\}\./);
    assert.deepEqual(invocations[0]?.toolExecutionNotifications, [
      { level: 'note', message: { text: 'skipped, large: {{a}}.ts' } },
    ]);
  });

  it("sorts results by severity, truncates them at GitHub's limit, and reports how many were omitted", () => {
    const many = Array<CheckedName>(maxSarifResults).fill(checkName('orders'));
    const { results, invocations } = report([
      ...many,
      checkName('a.b', {}, 'b.ts', { existing: ['a_b'] }),
      checkName('or ders'),
    ]);
    assert.equal(results.length, maxSarifResults);
    assert.deepEqual(
      results.slice(0, 2).map(({ ruleId }) => ruleId),
      ['illegal', 'missing-segment'],
    );
    assert.deepEqual(invocations[0]?.toolExecutionNotifications, [
      {
        level: 'warning',
        message: {
          text: 'left out 3 results (warning: 3), because GitHub accepts at most 25000 in a run. Check fewer folders at once.',
        },
      },
    ]);
  });

  it('warns about a file that was not fully analysed', () => {
    const { invocations } = report([], [{ path: 'a.ts', reason: 'incomplete' }]);
    assert.deepEqual(invocations[0]?.toolExecutionNotifications, [
      {
        level: 'warning',
        message: { text: 'topic names may be missing, because the analysis reached a limit: a.ts' },
      },
    ]);
  });

  it('reports skipped files', () => {
    const { invocations } = report(
      [],
      [
        { path: 'a.py', reason: 'failed', detail: 'why' },
        { path: 'b', reason: 'large' },
      ],
    );
    assert.deepEqual(invocations[0]?.toolExecutionNotifications, [
      { level: 'warning', message: { text: 'skipped, failed: a.py (why)' } },
      { level: 'note', message: { text: 'skipped, large: b' } },
    ]);
  });

  it('is validated by a schema that rejects invalid reports', () => {
    const good = JSON.parse(
      formatSarifReport(
        { names: [checkName('or ders')], topics: [], fileCount: 1, skipped: [], unreadableTargets: [] },
        { version: '1.2.3', directory, root: directory },
      ),
    );
    const result = good.runs[0].results[0];
    result.level = 'information';
    assert.ok(!isSarif(good));
    result.level = 'error';
    result.locations[0].physicalLocation.region.startLine = 0;
    assert.ok(!isSarif(good));
  });
});
