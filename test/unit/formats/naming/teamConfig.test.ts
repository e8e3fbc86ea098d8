/** Tests reading, validating and editing `.eddy/naming.json`. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { getVerdict } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NamingConvention } from '../../../../src/formats/naming/convention.ts';
import { getNameTemplate } from '../../../../src/formats/naming/nameTemplate.ts';
import { presets } from '../../../../src/formats/naming/presets.ts';
import {
  addToBaseline,
  addToIgnoreList,
  conventionFor,
  formatTeamConfig,
  readTeamConfig,
  type TeamConfig,
} from '../../../../src/formats/naming/teamConfig.ts';

const settings: NamingConvention = {
  ...defaultConvention,
  domains: ['order'],
  ignore: ['legacy-*'],
  severity: 'hint',
};

function read(text: string, base: NamingConvention = settings): TeamConfig {
  const result = readTeamConfig(text, base);
  assert.ok('config' in result, JSON.stringify(result));
  return result.config;
}

describe('a team config', () => {
  it('falls back to the settings for omitted keys', () => {
    const { convention, enforce, service, baseline, overrides } = read('{ "severity": "error" }');
    assert.deepEqual(convention, { ...settings, severity: 'error', segments: {} });
    assert.deepEqual([enforce, service, baseline.size, overrides.length], [false, undefined, 0, 0]);
  });

  it('may contain comments and a trailing comma', () => {
    const config = read('{\n  // ours\n  "service": "shop", /* and */ "enforce": true,\n}');
    assert.deepEqual([config.service, config.enforce], ['shop', true]);
  });

  it('overrides a preset with its other keys', () => {
    const { convention } = read('{ "types": ["fact"], "preset": "eddy" }');
    assert.deepEqual([convention.template, convention.types], [defaultConvention.template, ['fact']]);
  });

  it('uses the last override that matches a file', () => {
    const config = read(`{ "domains": ["order"], "overrides": [
      { "files": ["legacy/**", "*.yml"], "severity": "off" },
      { "files": ["legacy/pay/**"], "domains": ["pay"] }
    ] }`);
    assert.equal(conventionFor(config, 'src/a.ts').severity, 'hint');
    assert.equal(conventionFor(config, 'legacy/a.ts').severity, 'off');
    assert.equal(conventionFor(config, 'deep/application.yml').severity, 'off');
    assert.equal(
      conventionFor(config, 'Legacy/a.ts').severity,
      'hint',
      'paths are case-sensitive, as in Git',
    );
    const pay = conventionFor(config, 'legacy/pay/application.yml');
    assert.deepEqual([pay.severity, pay.domains], ['hint', ['pay']]);
    assert.equal(conventionFor(config, '../legacy/a.ts'), config.convention, 'outside of the folder');
    assert.equal(conventionFor(config, ''), config.convention);
  });

  const violations: Readonly<Record<string, string>> = {
    eddy: 'ecommerce.order.created.v1',
    'type-dataset-name': 'clicks.tracking.page_views',
    'domain-entity-event': 'sales.order.created',
    'visibility-domain': 'internal.sales.order_created.v1',
    kebab: 'sales.order.created.now',
    snake: 'Sales_order_created',
  };
  for (const [preset, { example }] of Object.entries(presets)) {
    it(`supports the preset ${preset}`, () => {
      const { convention } = read(JSON.stringify({ preset }), defaultConvention);
      assert.equal(getVerdict(example, convention), 'conforming');
      assert.equal(getVerdict(violations[preset] ?? example, convention), 'convention');
    });
  }
});

describe('segments of a team config', () => {
  const { convention } = read(
    `{
      "template": "{region}.{domain}.{description}.{version}",
      "segments": {
        "region": { "values": ["eu", "us"] },
        "description": { "pattern": "[a-z]+(_[a-z]+){0,2}" },
        "version": { "values": ["beta", "ga"] }
      }
    }`,
    defaultConvention,
  );
  const conforming = ['eu.order.created.ga', 'us.order.line_item_added.beta'];
  const violating = [
    'apac.order.created.ga',
    'eu.order.a_b_c_d.ga',
    'eu.order.created2.ga',
    'eu.order.created.v1',
  ];
  for (const name of conforming)
    it(`allow ${name}`, () => assert.equal(getVerdict(name, convention), 'conforming'));
  for (const name of violating)
    it(`do not allow ${name}`, () => assert.equal(getVerdict(name, convention), 'convention'));

  it('also apply in an override whose template has them', () => {
    const config = read(`{ "overrides": [
      { "files": ["a/**"], "template": "{area}.{version}", "segments": { "area": { "values": ["x"] } } }
    ] }`);
    assert.equal(getNameTemplate(conventionFor(config, 'a/b'))?.segments[0]?.values[0], 'x');
  });
});

describe('an invalid team config', () => {
  const findProblems = (text: string) => {
    const result = readTeamConfig(text, settings);
    return 'problems' in result ? result.problems : [];
  };
  const samples: readonly (readonly [text: string, underlined: string, message: RegExp])[] = [
    ['', '', /^Invalid JSON\./],
    ['[]', '[]', /must be an object/],
    ['{ "types": [] "domains": [] }', '"', /commas/],
    ['{ "typs": [] }', '"typs"', /Did you mean "types"/],
    ['{ "preset": "acme" }', '"acme"', /one of: eddy/],
    ['{ "template": "{a}{b}" }', '"{a}{b}"', /one kind of separator/],
    ['{ "domains": [""] }', '""', /"domains\[0\]" must be a non-empty string/],
    ['{ "segments": { "type": {} } }', '{}', /"values".* or "pattern"/],
    ['{ "segments": { "type": { "pattern": "(" } } }', '"("', /"\(" is not a valid regular expression/],
    ['{ "segments": { "type": { "pattern": {} } } }', '{}', /"segments.type.pattern" must be a string/],
    [
      '{ "segments": { "tpye": { "values": [] } } }',
      '"tpye"',
      /no segment "tpye"\. Available segments: service, domain/,
    ],
    ['{ "overrides": [{ "types": [] }] }', '{ "types": [] }', /has no "files".*"files": \["legacy/],
    ['{ "overrides": [{ "files": [], "baseline": [] }] }', '"baseline"', /Unknown key "baseline"/],
  ];
  for (const [text, underlined, message] of samples) {
    it(`reports the location and reason for ${text || 'an empty file'}`, () => {
      const [problem, ...others] = findProblems(text);
      assert.ok(problem !== undefined && others.length === 0, 'expected exactly one problem');
      assert.equal(text.slice(problem.start, problem.end), underlined);
      assert.match(problem.message(englishLocalizer), message);
      assert.ok(problem.end > problem.start, 'the range is empty');
    });
  }

  it('reports all problems together', () => {
    assert.equal(findProblems('{ "typs": [], "severity": "loud", "enforce": 1 }').length, 3);
  });

  it('ignores a value that a duplicate key replaces', () => {
    assert.deepEqual(findProblems('{ "segments": { "type": 1, "type": { "values": ["a"] } } }'), []);
  });
});

describe('adopting a convention', () => {
  it('writes only non-default settings, and a sorted baseline without duplicates', () => {
    const text = addToBaseline(formatTeamConfig({ ...defaultConvention, domains: ['pay'] }), ['b', 'a', 'b']);
    assert.deepEqual(JSON.parse(text), { preset: 'eddy', domains: ['pay'], baseline: ['a', 'b'] });
    assert.deepEqual([...read(text, defaultConvention).baseline], ['a', 'b']);
  });

  it('keeps a custom template from the settings', () => {
    const text = formatTeamConfig({ ...defaultConvention, template: '{domain}-{event}', severity: 'error' });
    assert.deepEqual(JSON.parse(text), { template: '{domain}-{event}', severity: 'error' });
  });

  const before = [
    '{',
    '  // ours',
    '  "preset": "eddy", // the usual',
    '  "baseline": [',
    '    // the shop',
    '    "b", // why b',
    '    "d" // why d',
    '  ],',
    '  "service": "x",',
    '}',
    '',
  ];

  it('adds names to a list and keeps comments next to their elements', () => {
    assert.equal(
      addToBaseline(before.join('\n'), ['e', 'a', 'c', 'b', 'f']),
      [
        ...before.slice(0, 5),
        '    "a",',
        '    "b", // why b',
        '    "c",',
        '    "d", // why d',
        '    "e",',
        '    "f"',
        ...before.slice(7),
      ].join('\n'),
    );
  });

  it('preserves line endings and handles a trailing comma', () => {
    const text = '{\r\n  "baseline": [\r\n    "a", // last\r\n  ]\r\n}\r\n';
    const after = addToBaseline(text, ['b']);
    assert.equal(after, '{\r\n  "baseline": [\r\n    "a", // last\r\n    "b"\r\n  ]\r\n}\r\n');
    assert.deepEqual([...read(after).baseline], ['a', 'b']);
  });

  it('keeps a single-line list on one line, and fills an empty list', () => {
    assert.equal(addToBaseline('{"baseline": ["a", "c"]}', ['b', 'd']), '{"baseline": ["a", "b", "c", "d"]}');
    assert.deepEqual([...read(addToBaseline('{"baseline": []}', ['b'])).baseline], ['b']);
  });

  it('changes nothing for names that are already listed', () => {
    assert.equal(addToBaseline(before.join('\n'), ['d', 'b']), before.join('\n'));
    assert.equal(addToIgnoreList('{"ignore": ["x-*"]}', 'x-*'), '{"ignore": ["x-*"]}');
  });

  it('adds a name to the ignore list', () => {
    assert.deepEqual(read(addToIgnoreList('{"preset": "eddy"}', 'old')).convention.ignore, ['old']);
    assert.deepEqual(read(addToIgnoreList('{"ignore": ["m"]}', 'old')).convention.ignore, ['m', 'old']);
  });

  it('handles thousands of names', () => {
    const old = Array.from({ length: 2_000 }, (_, index) => `shop.order-${index}`);
    const text = addToBaseline(
      addToBaseline('{}', old),
      old.map((name) => `${name}.new`),
    );
    assert.equal(read(text).baseline.size, 4_000);
    assert.deepEqual([...read(text).baseline], [...read(text).baseline].toSorted());
  });
});
