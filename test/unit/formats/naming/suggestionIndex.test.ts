/** Suggestions are unique, and contain no repeated word or fragment that Eddy made up. */
import assert from 'node:assert/strict';
import { checkTopicName, getRulerSegments } from '../../../../src/formats/naming/check.ts';
import { defaultConvention, type NameContext } from '../../../../src/formats/naming/convention.ts';
import { NameLinter } from '../../../../src/formats/naming/nameLinter.ts';
import { WorkspaceSuggestions, withQualifier } from '../../../../src/formats/naming/suggestionIndex.ts';
import { toMetricName } from '../../../../src/formats/naming/validity.ts';
import { joinWords } from '../../../../src/formats/naming/words.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';

const shop = { service: 'shop' };
const noFile = { path: '', mention: false };

/** Returns the findings of each name, in the order of the names. */
function lint(names: readonly string[], { service, origin }: NameContext = shop) {
  const linter = new NameLinter({
    conventionFor: () => defaultConvention,
    baseline: new Set(),
    service,
    originOf: () => origin ?? {},
    hasTeamConfig: true,
  });
  for (const name of names) linter.add({ name, ...noFile });
  return names.map((name) => linter.evaluate({ name, ...noFile }).findings);
}

function suggest(names: readonly string[], context?: NameContext): readonly (string | undefined)[] {
  return lint(names, context).map((findings) => findings.find(({ suggestion }) => suggestion)?.suggestion);
}

describe('unique suggestions', () => {
  it('gives the suggestion to the first name in alphabetical order, and placeholders to the others', () => {
    assert.deepEqual(suggest(['seatHeld', 'seat-held', 'seat.held']), [
      'shop.seat.event.held_<qualifier2>.v1',
      'shop.seat.event.held.v1',
      'shop.seat.event.held_<qualifier>.v1',
    ]);
  });

  it('gives a dead-letter name the placeholder of its topic', () => {
    assert.equal(
      suggest(['seat.held.dlq', 'seat.held', 'seat-held'])[0],
      'shop.seat.event.held_<qualifier>.v1.dlq',
    );
  });

  it('reports a name in use separately from the suggestion', () => {
    const [finding] = lint(['seat-held', 'shop.seat.event.held.v1'])[0] ?? [];
    assert.equal(finding?.suggestion, 'shop.seat.event.held_<qualifier>.v1');
    assert.equal(finding.existingName, 'shop.seat.event.held.v1');
  });

  it('avoids a name that differs only in "." and "_"', () => {
    assert.equal(suggest(['seat-held', 'shop_seat_event_held_v1'])[0], 'shop.seat.event.held_<qualifier>.v1');
  });

  it('also covers illegal names and tense hints', () => {
    assert.equal(suggest(['seat held', 'seat-held'], {})[0], 'seat-held-<qualifier>');
    const names = ['shop.seat.event.create.v1', 'shop.seat.event.created.v1'];
    assert.equal(suggest(names)[0], 'shop.seat.event.created_<qualifier>.v1');
  });

  it('compares a typed name with the workspace and the current topics, and updates the ruler', () => {
    const suggestions = new WorkspaceSuggestions(['seatHeld'], () => shop);
    const findings = checkTopicName('seat-held', defaultConvention, shop);
    const check = (topics: string[]) =>
      suggestions.makeUnique('seat-held', findings, defaultConvention, topics);
    assert.equal(check([])[0]?.suggestion, 'shop.seat.event.held_<qualifier>.v1');
    assert.equal(check(['seat.held'])[0]?.suggestion, 'shop.seat.event.held_<qualifier2>.v1');
    const ruler = withQualifier(getRulerSegments('seat-held', defaultConvention, shop), check([]));
    assert.equal(ruler.map(({ text }) => text).join('.'), 'shop.seat.event.held_<qualifier>.v1');
  });

  it('replaces the placeholder if findings are compared again with more names', () => {
    const names = ['seat-held', 'seatHeld'];
    const findings = lint(names)[1] ?? [];
    const suggestions = new WorkspaceSuggestions(names, () => shop);
    const [finding] = suggestions.makeUnique('seatHeld', findings, defaultConvention, ['seat.held']);
    assert.equal(finding?.suggestion, 'shop.seat.event.held_<qualifier2>.v1');
  });
});

describe('the words of a suggestion', () => {
  const cases: readonly (readonly [string, NameContext, string])[] = [
    ['seat-held', { origin: { service: 'seat' } }, '<service>.seat.event.held.v1'],
    ['delivery.failed', { origin: { service: 'deliveries' } }, '<service>.delivery.event.failed.v1'],
    ['seats', { origin: { service: 'seat-manager' } }, '<service>.seats.event.<description>.v1'],
    ['seat-held', { origin: { service: 'booking' } }, 'booking.seat.event.held.v1'],
    ['create-seat', { service: 'seats' }, 'seats.seat.cmd.create.v1'],
    ['t_seat', shop, 'shop.seat.event.<description>.v1'],
    ['q-seat-created', shop, 'shop.seat.event.created.v1'],
    ['seats-a', shop, 'shop.seats.event.<description>.v1'],
  ];
  for (const [name, context, expected] of cases) {
    it(`${name} becomes ${expected}`, () => assert.deepEqual(suggest([name], context), [expected]));
  }
});

describe('suggestions for random names', () => {
  const nouns = ['seat', 'ticket', 'venue'];
  const words = [...nouns, 'created', 'create', 'events', 'topic', 'prod', 'v1', 't'];
  const count = (text: string, word: string) =>
    joinWords(text, ' ')
      .split(' ')
      .filter((other) => other === word).length;

  it('are unique, independent of the order, and repeat no word', () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const random = seededRandom(seed);
      const pick = (items: readonly string[]) => items[Math.floor(random() * items.length)] ?? '';
      const createName = () =>
        Array.from({ length: 1 + Math.floor(random() * 4) }, () => pick(words)).join(
          pick(['.', '-', '_', ' ']),
        );
      const context = { origin: { service: pick([...nouns, 'shop']) } };
      const legacyNames = Array.from({ length: 60 }, createName);
      const renamed = suggest(legacyNames.slice(0, 10), context).filter(
        (name) => name?.includes('<') === false,
      );
      const names = [...new Set([...legacyNames, ...renamed.map(String)])];
      const suggestions = suggest(names, context);
      assert.deepEqual(suggest(names.toReversed(), context).toReversed(), suggestions, `seed ${seed}`);
      const taken = new Set(names.map(toMetricName));
      for (const [index, name] of names.entries()) {
        const suggestion = suggestions[index];
        if (suggestion === undefined) continue;
        const label = `seed ${seed}: ${name} → ${suggestion}`;
        assert.ok(!taken.has(toMetricName(suggestion)), label);
        taken.add(toMetricName(suggestion));
        for (const noun of nouns) assert.ok(count(suggestion, noun) <= Math.max(1, count(name, noun)), label);
      }
    }
  });
});
