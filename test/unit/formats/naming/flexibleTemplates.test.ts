/** Tests templates with optional, open-ended and environment segments, and patterns that span separators. */
import assert from 'node:assert/strict';
import { checkTopicName, getVerdict } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NamingConvention } from '../../../../src/formats/naming/convention.ts';
import { getNameTemplate } from '../../../../src/formats/naming/nameTemplate.ts';

function createConvention(template: string, segments: NamingConvention['segments'] = {}): NamingConvention {
  return { ...defaultConvention, template, segments };
}

function assertVerdicts(convention: NamingConvention, accepted: string, rejected: string): void {
  const names = `${accepted} ${rejected}`.split(' ');
  const conforming = names.filter((name) => getVerdict(name, convention) === 'conforming');
  assert.deepEqual(conforming, accepted.split(' '));
}

function listFindings(name: string, convention: NamingConvention): readonly string[] {
  return checkTopicName(name, convention).map(({ code, suggestion }) => `${code} ${suggestion}`);
}

describe('a template with optional or open-ended segments', () => {
  const templates = [
    ['{domain}.{event}.{version?}', 'fleet.parked fleet.parked.v2 fleet.parked.dlq', 'fleet a.b.c a.b.v0'],
    ['{domain}.{entity?}.{event}', 'fleet.parked fleet.van.parked fleet.create.failed', 'fleet a.b.c.d'],
    ['{domain}.{rest+}', 'fleet.parked fleet.create.van.failed fleet.topic.v1', 'fleet a.B.c a..b dev.a.b'],
    ['{domain}-{rest*}', 'fleet fleet-van-parked', 'Fleet fleet.van'],
    ['{path+}.{type}.{version}', 'a.event.v1 a.b.c.cmd.v3', 'event.v1 a.b.v1 a.event'],
    ['{region?}_{domain}_topic', 'fleet_topic eu_fleet_topic', 'fleet eu_fleet'],
  ] as const;
  for (const [template, accepted, rejected] of templates) {
    it(`checks names against ${template}`, () =>
      assertVerdicts(createConvention(template), accepted, rejected));
  }

  it('does not take a number with a leading zero for the version', () => {
    const convention = createConvention('{domain}.{event}.{version}');
    const version = getNameTemplate(convention)?.segments.at(-1);
    assert.deepEqual(
      ['v1', 'v10', 'v01', 'v0'].filter((text) => version?.allows(text)),
      ['v1', 'v10'],
    );
  });

  it('applies the allowed values to each part of an open-ended segment', () => {
    const convention = createConvention('{zone+}.{name}', { zone: { values: ['eu', 'west'] } });
    assertVerdicts(convention, 'eu.vans eu.west.vans', 'eu.north.vans');
  });

  it('repairs the wrong part, and does not add an optional segment', () => {
    const convention = createConvention('{domain}.{event+}.{version?}');
    assert.deepEqual(listFindings('fleet.Van.parked', convention), ['wrong-segment fleet.van.parked']);
    assert.deepEqual(listFindings('fleet.parked.2', convention), ['wrong-segment fleet.parked.v2']);
    assert.equal(checkTopicName('vanParked', convention)[0]?.suggestion, 'van.parked');
  });

  it('is invalid without a required segment, or with a repeated segment', () => {
    for (const template of ['{a?}.{b*}', '{a}.{a?}', '{a}.{b?+}'])
      assert.equal(getNameTemplate(createConvention(template)), undefined, template);
  });

  it('rejects the longest name without trying every way to split it', () => {
    const segments = Array.from({ length: 20 }, (_, index) => `{s${index}*}`);
    const convention = createConvention(`${segments.join('.')}.{version}`);
    assert.equal(getVerdict(`${'a.'.repeat(124)}a`, convention), 'convention');
  });
});

describe('a segment pattern that allows the separator', () => {
  it('accepts every name that matches, whatever its words mean', () => {
    const convention = createConvention('{owner}.{tail}', { tail: { pattern: '[a-z0-9.]+' } });
    assertVerdicts(
      convention,
      'fleet.van.parked fleet.update.rejected fleet.test.queue',
      'fleet fleet.Van-1',
    );
  });
});

describe('a template with an environment', () => {
  const convention = createConvention('{environment}.{owner}.{event}');

  it('accepts the environment in its segment', () => {
    assertVerdicts(convention, 'prod.fleet.parked live.fleet.parked', 'prod.qa.parked');
    assertVerdicts(createConvention('{env?}.{owner}.{event}'), 'qa.fleet.parked fleet.parked', 'qa');
    const listed = createConvention('{tier}.{owner}.{event}', { tier: { pattern: 'qa|prod' } });
    assertVerdicts(listed, 'qa.fleet.parked', 'dev.fleet.parked');
  });

  it('moves or adds the environment, and never reports that it must be removed', () => {
    assert.deepEqual(listFindings('fleet.prod.parked', convention), ['segment-order prod.fleet.parked']);
    assert.deepEqual(listFindings('fleet.parked', convention), [
      'missing-segment <environment>.fleet.parked',
    ]);
    for (const template of [convention.template, 'prod.{owner}.{event}']) {
      const codes = checkTopicName('prod.fleet', createConvention(template)).map(({ code }) => code);
      assert.deepEqual(codes, ['missing-segment'], template);
    }
  });
});
