/** Tests the convention that is proposed for existing names, and how it is written to the team config. */
import assert from 'node:assert/strict';
import { TopicOrigins } from '../../../../src/analysis/workspace/model/topicOrigins.ts';
import { getVerdict } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { setConvention } from '../../../../src/formats/naming/setConvention.ts';
import { suggestConvention } from '../../../../src/formats/naming/suggestConvention.ts';
import { readTeamConfig } from '../../../../src/formats/naming/teamConfig.ts';

function toOccurrences(names: string, path = 'src/topics.ts', mention = false) {
  return names.split(' ').map((name) => ({ name, path, mention }));
}

function readConvention(text: string) {
  const result = readTeamConfig(text, defaultConvention);
  assert.ok('config' in result, text);
  return result.config.convention;
}

describe('suggestConvention', () => {
  const projects = [
    ['van.parked van.moved depot.opened Legacy', '{domain}.{name}', 3],
    ['van.parked van.moved van.sold van.parked.dlq van.washed van.lost', '{domain}.{name}', 6],
    ['van.parked van.door.opened depot.opened.v2', '{domain}.{name}.{detail?}.{version?}', 3],
    ['van.parked van.rear.door.opened depot.gate.opened', '{domain}.{name+}', 3],
    ['co.van.parked co.van.sold co.depot.opened co.trip.ended co.trip.paid', 'co.{domain}.{name}', 5],
    ['qa.van.parked prod.van.parked prod.depot.opened', '{environment}.{domain}.{name}', 3],
    ['van.fct.parked.v1 van.cmd.park.v1 depot.fct.opened.v2', '{domain}.{type}.{name}.{version}', 3],
    ['a.van.event.parked.v1 a.van.cmd.park.v1 a.depot.event.opened.v2', defaultConvention.template, 3],
    ['van-events depot-events spare-part-events', '{domain+}-events', 3],
    ['van_parked van_door_opened depot_opened', '{domain}_{name+}', 3],
    ['create_van delete_van update_depot', 'snake_case', 3],
    ['vans depots spare-parts van-trips', 'kebab-case', 4],
    ['vanParked vanSold depotOpened', 'camelCase', 3],
    ['Fleet.VanParked Fleet.VanSold Depot.Opened', 'Dotted.PascalCase', 3],
  ] as const;
  for (const [names, expected, coveredCount] of projects) {
    it(`proposes ${expected} for ${names}`, () => {
      const { proposal } = suggestConvention(toOccurrences(names), defaultConvention);
      assert.ok(proposal);
      assert.deepEqual(
        [proposal.style ?? proposal.keys.template, proposal.covered.length],
        [expected, coveredCount],
      );
      const saved = readConvention(setConvention('{}\n', proposal.keys));
      const conforming = names.split(' ').filter((name) => getVerdict(name, saved) === 'conforming');
      assert.deepEqual(conforming.sort(), proposal.covered);
      assert.equal(getVerdict('My_newTopic', saved), 'convention');
    });
  }

  for (const names of ['van.parked van.sold', 'vans depots trips', 'a.b a.c a.d e-f e-g e-h iJ kL']) {
    it(`finds no common convention in ${names}`, () => {
      assert.equal(suggestConvention(toOccurrences(names), defaultConvention).proposal, undefined);
    });
  }

  it('counts each name once, and only the names that the team chose for its code', () => {
    const occurrences = [
      ...toOccurrences('van.sold van.sold old-vans __consumer_offsets bad!name'),
      ...toOccurrences('inTest', 'test/van.test.ts'),
      ...toOccurrences('inDocs', 'README.md', true),
    ];
    assert.deepEqual(suggestConvention(occurrences, { ...defaultConvention, ignore: ['old-*'] }).names, [
      'van.sold',
    ]);
  });

  it('counts a declared topic with a "public" segment, unless a connector derives it', () => {
    const occurrences = toOccurrences('fleet.public.vans erp.public.parts', 'topics.tf');
    const connectorRules = [{ pattern: 'erp\\..+', setting: 'topic.prefix', path: 'connector.json' }];
    const files = [{ path: 'topics.tf', names: occurrences }];
    const origins = new TopicOrigins([{ origins: { serviceNames: {}, connectorRules }, uses: [], files }]);
    const contextOf = (name: string) => ({ origin: origins.getOrigin(name) });
    assert.deepEqual(suggestConvention(occurrences, defaultConvention, contextOf).names, [
      'fleet.public.vans',
    ]);
    assert.equal(
      getVerdict('fleet.public.vans', defaultConvention, contextOf('fleet.public.vans')),
      'convention',
    );
    for (const name of ['erp.public.parts', 'crm.public.leads'])
      assert.equal(getVerdict(name, defaultConvention, contextOf(name)), 'ignored');
  });
});

describe('setConvention', () => {
  it('replaces the form of the names, and keeps the other keys and their comments', () => {
    const text = `{
  // Reviewed in May.
  "ignore": ["old-*"],
  "preset": "visibility-domain",
  "segments": { "description": { "pattern": "[a-z]+" } },
  // Still in production.
  "baseline": ["vans"]
}`;
    const result = setConvention(text, { template: '{domain}.{name}' });
    const { template, ignore, segments } = readConvention(result);
    assert.deepEqual([template, ignore, segments], ['{domain}.{name}', ['old-*'], {}]);
    assert.match(result, /Reviewed in May.\s+"ignore".*Still in production.\s+"baseline"/s);
  });
});
