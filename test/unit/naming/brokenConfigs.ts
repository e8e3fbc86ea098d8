/**
 * An invalid config for each kind of problem. `readTeamConfig` must locate the problem, and the JSON schema
 * must detect it in the editor.
 */

interface BrokenConfig {
  readonly description: string;
  readonly text: string;
  readonly path: string;
  /** The text that must be underlined. Undefined if any range is acceptable. */
  readonly underlined?: string;
  readonly message: RegExp;
  /**
   * Whether only `readTeamConfig` can detect the problem, because it needs the whole file or the settings.
   */
  readonly isReaderOnly?: true;
}

export const brokenConfigs: readonly BrokenConfig[] = [
  { description: 'an empty file', text: '', path: '', message: /Invalid JSON\./, isReaderOnly: true },
  {
    description: 'an array at the top level',
    text: '[]',
    path: '',
    underlined: '[]',
    message: /an object in braces/,
  },
  {
    description: 'a missing comma',
    text: '{ "types": [] "domains": [] }',
    path: '',
    message: /comma/,
    isReaderOnly: true,
  },
  {
    description: 'an unknown key',
    text: '{ "typs": [] }',
    path: 'typs',
    underlined: '"typs"',
    message: /Unknown property "typs"\. Allowed properties: .*types/,
  },
  {
    description: 'a key that every object inherits',
    text: '{ "constructor": [] }',
    path: 'constructor',
    underlined: '"constructor"',
    message: /Unknown property "constructor"/,
  },
  {
    description: 'an unknown preset',
    text: '{ "preset": "acme" }',
    path: 'preset',
    underlined: '"acme"',
    message: /Expected one of: eddy/,
  },
  {
    description: 'a template without segments',
    text: '{ "template": "orders" }',
    path: 'template',
    underlined: '"orders"',
    message: /segments in braces/,
  },
  {
    description: 'segments without a separator',
    text: '{ "template": "{a}{b}" }',
    path: 'template',
    message: /separator/,
  },
  {
    description: 'two separators',
    text: '{ "template": "{a}.{b}-{c}" }',
    path: 'template',
    message: /one kind/,
  },
  {
    description: 'a duplicate segment',
    text: '{ "template": "{a}.{b}.{a}" }',
    path: 'template',
    message: /template/,
  },
  {
    description: 'a template that is not a string',
    text: '{ "template": 1 }',
    path: 'template',
    underlined: '1',
    message: /template/,
  },
  {
    description: 'a string instead of an array',
    text: '{ "types": "event" }',
    path: 'types',
    underlined: '"event"',
    message: /array of strings/,
  },
  {
    description: 'an empty string in an array',
    text: '{ "domains": [""] }',
    path: 'domains',
    underlined: '[""]',
    message: /array of strings/,
  },
  {
    description: 'numbers in a list',
    text: '{ "ignore": [1] }',
    path: 'ignore',
    message: /array of strings/,
  },
  {
    description: 'a baseline that is not an array',
    text: '{ "baseline": {} }',
    path: 'baseline',
    message: /array of strings/,
  },
  {
    description: 'an unknown severity',
    text: '{ "severity": "loud" }',
    path: 'severity',
    underlined: '"loud"',
    message: /Expected one of: error/,
  },
  {
    description: 'a service that is not a string',
    text: '{ "service": 1 }',
    path: 'service',
    underlined: '1',
    message: /Expected a string in quotes\./,
  },
  {
    description: 'enforce as text',
    text: '{ "enforce": "yes" }',
    path: 'enforce',
    underlined: '"yes"',
    message: /true or false/,
  },
  {
    description: 'segments that are not an object',
    text: '{ "segments": [] }',
    path: 'segments',
    message: /object/,
  },
  {
    description: 'an empty segment',
    text: '{ "segments": { "description": {} } }',
    path: 'segments',
    message: /"values".* or "pattern"/,
  },
  {
    description: 'a segment with an unknown key',
    text: '{ "segments": { "description": { "value": ["a"] } } }',
    path: 'segments',
    message: /"values"/,
  },
  {
    description: 'a pattern that is not a regular expression',
    text: '{ "segments": { "description": { "pattern": "(" } } }',
    path: 'segments',
    message: /"\(" is not a valid regular expression/,
  },
  {
    description: 'a segment that is not in the template',
    text: '{ "segments": { "descripton": { "values": ["a"] } } }',
    path: 'segments.descripton',
    underlined: '"descripton"',
    message: /no segment "descripton"\. Available segments: service, domain, type, description, version/,
    isReaderOnly: true,
  },
  {
    description: 'overrides that are not an array',
    text: '{ "overrides": {} }',
    path: 'overrides',
    message: /Expected an array of objects\./,
  },
  {
    description: 'an override that is not an object',
    text: '{ "overrides": ["a"] }',
    path: 'overrides[0]',
    underlined: '"a"',
    message: /objects/,
  },
  {
    description: 'an override without files',
    text: '{ "overrides": [{ "severity": "off" }] }',
    path: 'overrides[0]',
    underlined: '{ "severity": "off" }',
    message: /"files": \["legacy/,
  },
  {
    description: 'an unknown key of an override',
    text: '{ "overrides": [{ "files": ["a"], "types": ["x"] }, { "files": ["a"], "baseline": [] }] }',
    path: 'overrides[1].baseline',
    underlined: '"baseline"',
    message: /Unknown property "baseline"/,
  },
  {
    description: 'a wrong value in an override',
    text: '{ "overrides": [{ "files": ["a"], "severity": 3 }] }',
    path: 'overrides[0].severity',
    underlined: '3',
    message: /Expected one of: error/,
  },
];
