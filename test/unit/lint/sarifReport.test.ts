/**
 * The report as SARIF: what the standard asks for, places that editors find, and fixes that may be carried
 * out.
 */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Ajv } from 'ajv';
import type { LocatedName } from '../../../src/lint/locatedName.ts';
import type { CheckedName, LintReport } from '../../../src/lint/report/lintReport.ts';
import { formatSarifReport, maxSarifResults } from '../../../src/lint/report/sarifReport.ts';
import { checkTopicName } from '../../../src/naming/check.ts';
import { defaultConvention, type FindingCode, type NameContext } from '../../../src/naming/convention.ts';
import { sarifSchema } from './sarifSchema.ts';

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
  it('has a result for each finding, with its rule, level and region from 1 on', () => {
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

  it('has no results, but all rules, when there is nothing to say', () => {
    const { results, tool } = report([]);
    assert.deepEqual([results.length, tool.driver.rules.length], [0, 14]);
  });

  it('has a fix where the suggestion is whole and what stands there is the name', () => {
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

  it('has relative paths for files below the directory, encoded, and whole addresses for others', () => {
    const getUri = (file: string) =>
      report([checkName('or ders', {}, file)]).results[0]?.locations[0]?.physicalLocation.artifactLocation
        .uri;
    assert.equal(getUri('src/a b#1.ts'), 'src/a%20b%231.ts');
    assert.equal(getUri('./src/../a.ts'), 'a.ts');
    assert.equal(getUri(resolve(directory, 'src/a.ts')), 'src/a.ts');
    assert.equal(getUri('../other/a.ts'), pathToFileURL(resolve('/work/other/a.ts')).href);
    assert.equal(getUri('..a/b.ts'), '..a/b.ts');
  });

  it('has paths from the top of the repository, wherever it was called', () => {
    const { results } = report([checkName('or ders', {}, 'src/a.ts')], [], resolve(directory, '..'));
    assert.equal(results[0]?.locations[0]?.physicalLocation.artifactLocation.uri, 'shop/src/a.ts');
  });

  it('doubles braces, which would be places for arguments', () => {
    const { results, invocations } = report([checkName('orders')], [{ path: '{a}.ts', reason: 'large' }]);
    assert.match(results[0]?.message.text ?? '', /Expected format: \{\{service\}\}\.\{\{domain\}\}\./);
    assert.deepEqual(invocations[0]?.toolExecutionNotifications, [
      { level: 'note', message: { text: 'skipped, large: {{a}}.ts' } },
    ]);
  });

  it('has the worst results first, no more than GitHub accepts, and says what it left out', () => {
    const many = Array.from({ length: maxSarifResults }, () => checkName('orders'));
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

  it('tells what was skipped', () => {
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

  it('is held to the standard by a schema that bites', () => {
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
