import assert from 'node:assert/strict';
import { parseServicesFile } from '../../../../../src/analysis/workspace/model/parseServicesFile.ts';
import { withAssignment, withDenial } from '../../../../../src/services/project/servicesFileEdits.ts';

describe('.eddy/services.json', () => {
  const text =
    '{\n  "groups": {\n    // one, 1\n    "a": "x", // two\n    /* three */\n    "b": "./y/" // four\n  }\n}\n';
  const list = (json: string) => parseServicesFile(json).entries.map(({ id, folder }) => `${id}=${folder}`);

  for (const [id, folder, expected] of [
    ['c', 'z', ['c=z', 'a=x', 'b=y']],
    ['a', 'z', ['a=z', 'b=y']],
    ['a', undefined, ['b=y']],
    ['b', undefined, ['a=x']],
  ] as const) {
    it(`keeps all comments when ${id} is set to ${folder}`, () => {
      const edited = withAssignment(text, { kind: 'group', id }, folder);
      assert.deepEqual(list(edited), expected);
      assert.match(edited, /one, 1.*two.*three.*four/s);
      assert.equal(Object.keys(JSON.parse(edited.replace(/\/[/*].*/g, '')).groups).length, expected.length);
    });
  }

  it('stores a client for one topic', () => {
    const target = { kind: 'client', id: 'rdkafka', topic: 'orders' } as const;
    assert.deepEqual(parseServicesFile(withAssignment('', target, '.')), {
      entries: [{ ...target, folder: '.' }],
      services: [],
      denials: [],
      problems: [],
    });
  });

  for (const denial of [
    { kind: 'topic', topic: 'not a name' },
    { kind: 'service', folder: 'tools' },
    { kind: 'arrow', folder: 'shop', role: 'reads', topic: 'b' },
    { kind: 'arrow', folder: '.', role: 'writes', topic: 'a' },
  ] as const) {
    it(`adds and removes ${JSON.stringify(denial)}, and keeps the comments`, () => {
      assert.deepEqual(parseServicesFile(withDenial('', denial, true)).denials, [denial]);
      const original =
        '{ "ignore": { "topics": [ /* one */ ], "reads": { "./shop/": [ // two\n"a", // three\n] } } }';
      const added = withDenial(original, denial, true);
      assert.equal(parseServicesFile(added).denials.length, 2);
      assert.equal(withDenial(added, denial, true), added);
      const removed = withDenial(added, denial, false);
      assert.deepEqual(parseServicesFile(removed), parseServicesFile(original));
      assert.match(removed, /one.*two.*three/s);
    });
  }

  it('removes only the lists and objects that become empty', () => {
    const original = '{ "ignore": { "topics": ["a"], "reads": { "shop": ["b"] } } }';
    const edited = withDenial(original, { kind: 'arrow', folder: 'shop', role: 'reads', topic: 'b' }, false);
    assert.deepEqual(JSON.parse(edited), { ignore: { topics: ['a'] } });
  });

  it('removes each spelling of a denied folder', () => {
    const original = '{ "ignore": { "services": ["./a", "b", "a/"] } }';
    const edited = withDenial(original, { kind: 'service', folder: 'a' }, false);
    assert.deepEqual(JSON.parse(edited).ignore.services, ['b']);
  });

  it('reports an invalid entry, and returns the others', () => {
    const invalid = '{ "groups": { "a": "x",\n"b": 1 } }';
    assert.deepEqual(list(invalid), ['a=x']);
    assert.deepEqual(parseServicesFile(invalid).problems, ['2: "groups.b" must be the folder of a service.']);
  });
});
