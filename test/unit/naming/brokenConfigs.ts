/**
 * A config for each kind of problem: `readTeamConfig` must point at it, and the schema must see it in the
 * editor.
 */

interface BrokenConfig {
  readonly what: string;
  readonly text: string;
  readonly path: string;
  /** What is underlined; undefined = somewhere. */
  readonly at?: string;
  readonly says: RegExp;
  /** A schema cannot see it: only the reader, which knows the whole file and the settings. */
  readonly onlyRead?: true;
}

export const brokenConfigs: readonly BrokenConfig[] = [
  { what: 'an empty file', text: '', path: '', says: /Invalid JSON\./, onlyRead: true },
  { what: 'an array at the top level', text: '[]', path: '', at: '[]', says: /an object in braces/ },
  { what: 'a missing comma', text: '{ "types": [] "domains": [] }', path: '', says: /comma/, onlyRead: true },
  {
    what: 'an unknown key',
    text: '{ "typs": [] }',
    path: 'typs',
    at: '"typs"',
    says: /Unknown property "typs"\. Allowed properties: .*types/,
  },
  {
    what: 'a key that every object inherits',
    text: '{ "constructor": [] }',
    path: 'constructor',
    at: '"constructor"',
    says: /Unknown property "constructor"/,
  },
  {
    what: 'an unknown preset',
    text: '{ "preset": "acme" }',
    path: 'preset',
    at: '"acme"',
    says: /Expected one of: eddy/,
  },
  {
    what: 'a template without segments',
    text: '{ "template": "orders" }',
    path: 'template',
    at: '"orders"',
    says: /segments in braces/,
  },
  {
    what: 'segments without a separator',
    text: '{ "template": "{a}{b}" }',
    path: 'template',
    says: /separator/,
  },
  { what: 'two separators', text: '{ "template": "{a}.{b}-{c}" }', path: 'template', says: /one kind/ },
  { what: 'a duplicate segment', text: '{ "template": "{a}.{b}.{a}" }', path: 'template', says: /template/ },
  {
    what: 'a template that is not a string',
    text: '{ "template": 1 }',
    path: 'template',
    at: '1',
    says: /template/,
  },
  {
    what: 'a string instead of an array',
    text: '{ "types": "event" }',
    path: 'types',
    at: '"event"',
    says: /array of strings/,
  },
  {
    what: 'an empty string in an array',
    text: '{ "domains": [""] }',
    path: 'domains',
    at: '[""]',
    says: /array of strings/,
  },
  { what: 'numbers in a list', text: '{ "ignore": [1] }', path: 'ignore', says: /array of strings/ },
  {
    what: 'a baseline that is not an array',
    text: '{ "baseline": {} }',
    path: 'baseline',
    says: /array of strings/,
  },
  {
    what: 'an unknown severity',
    text: '{ "severity": "loud" }',
    path: 'severity',
    at: '"loud"',
    says: /Expected one of: error/,
  },
  {
    what: 'a service that is not a string',
    text: '{ "service": 1 }',
    path: 'service',
    at: '1',
    says: /Expected a string in quotes\./,
  },
  {
    what: 'enforce as text',
    text: '{ "enforce": "yes" }',
    path: 'enforce',
    at: '"yes"',
    says: /true or false/,
  },
  { what: 'segments that are not an object', text: '{ "segments": [] }', path: 'segments', says: /object/ },
  {
    what: 'an empty segment',
    text: '{ "segments": { "description": {} } }',
    path: 'segments',
    says: /"values".* or "pattern"/,
  },
  {
    what: 'a segment with an unknown key',
    text: '{ "segments": { "description": { "value": ["a"] } } }',
    path: 'segments',
    says: /"values"/,
  },
  {
    what: 'a pattern that is not a regular expression',
    text: '{ "segments": { "description": { "pattern": "(" } } }',
    path: 'segments',
    says: /"\(" is not a valid regular expression/,
  },
  {
    what: 'a segment that is not in the template',
    text: '{ "segments": { "descripton": { "values": ["a"] } } }',
    path: 'segments.descripton',
    at: '"descripton"',
    says: /no segment "descripton"\. Available segments: service, domain, type, description, version/,
    onlyRead: true,
  },
  {
    what: 'overrides that are not an array',
    text: '{ "overrides": {} }',
    path: 'overrides',
    says: /Expected an array of objects\./,
  },
  {
    what: 'an override that is not an object',
    text: '{ "overrides": ["a"] }',
    path: 'overrides[0]',
    at: '"a"',
    says: /objects/,
  },
  {
    what: 'an override without files',
    text: '{ "overrides": [{ "severity": "off" }] }',
    path: 'overrides[0]',
    at: '{ "severity": "off" }',
    says: /"files": \["legacy/,
  },
  {
    what: 'an unknown key of an override',
    text: '{ "overrides": [{ "files": ["a"], "types": ["x"] }, { "files": ["a"], "baseline": [] }] }',
    path: 'overrides[1].baseline',
    at: '"baseline"',
    says: /Unknown property "baseline"/,
  },
  {
    what: 'a wrong value in an override',
    text: '{ "overrides": [{ "files": ["a"], "severity": 3 }] }',
    path: 'overrides[0].severity',
    at: '3',
    says: /Expected one of: error/,
  },
];
