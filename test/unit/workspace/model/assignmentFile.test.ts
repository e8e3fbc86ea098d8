import assert from 'node:assert/strict';
import { withAssignment } from '../../../../src/project/withAssignment.ts';
import { parseAssignmentFile } from '../../../../src/workspace/model/assignmentFile.ts';

describe('.eddy/services.json', () => {
  const text =
    '{\n  "groups": {\n    // one, 1\n    "a": "x", // two\n    /* three */\n    "b": "./y/" // four\n  }\n}\n';
  const list = (json: string) => parseAssignmentFile(json).entries.map(({ id, folder }) => `${id}=${folder}`);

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
    assert.deepEqual(parseAssignmentFile(withAssignment('', target, '.')), {
      entries: [{ ...target, folder: '.' }],
      problems: [],
    });
  });

  it('reports an invalid entry, and returns the others', () => {
    const invalid = '{ "groups": { "a": "x",\n"b": 1 } }';
    assert.deepEqual(list(invalid), ['a=x']);
    assert.deepEqual(parseAssignmentFile(invalid).problems, [
      '2: "groups.b" must be the folder of a service.',
    ]);
  });
});
