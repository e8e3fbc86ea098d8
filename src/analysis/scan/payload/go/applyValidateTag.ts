/** Reads the `validate` tag of go-playground/validator. */
import type { Constraints } from '../dynamic/typeAlgebra.ts';
import type { PayloadType } from '../payloadType.ts';

const formats: ReadonlyMap<string, Constraints> = new Map<string, Constraints>([
  ['email', { format: 'email' }],
  ['url', { format: 'uri' }],
  ['uri', { format: 'uri' }],
  ['uuid', { format: 'uuid' }],
  ['uuid4', { format: 'uuid' }],
  ['numeric', { pattern: '^[0-9]+$' }],
  ['alpha', { pattern: '^[a-zA-Z]+$' }],
  ['alphanum', { pattern: '^[a-zA-Z0-9]+$' }],
  ['e164', { pattern: '^\\+[1-9][0-9]{7,14}$' }],
]);

export function applyValidateTag(tag: string, declared: PayloadType) {
  const constraints: Constraints = {};
  let type = declared;
  // The rules after `dive` apply to the elements.
  const rules = tag.replace(/(?:^|,)dive\b.*/, '').split(',');
  for (const rule of rules.filter((text) => !text.includes('|'))) {
    const [name = '', argument = ''] = rule.split('=');
    if (declared.kind === 'string') Object.assign(constraints, formats.get(name));
    if (/^-?[\d.]+$/.test(argument)) Object.assign(constraints, readBound(name, Number(argument), declared));
    if (name !== 'oneof') continue;
    const values = argument.match(/'[^']*'|\S+/g)?.map((value) => value.replaceAll("'", '')) ?? [];
    if (declared.kind === 'string') type = { kind: 'enum', values };
    if (declared.kind === 'integer') type = { kind: 'enum', values: values.map(Number) };
  }
  const isRequired = rules.includes('required');
  // `required` rejects the zero value.
  if (isRequired && constraints.minimum === 0) constraints.exclusiveMinimum = 0;
  return { type, constraints, isRequired };
}

/** A bound limits the value of a number, and the length of a string or a list. */
function readBound(name: string, bound: number, { kind }: PayloadType): Constraints | undefined {
  const isNumber = kind === 'integer' || kind === 'number';
  if (!isNumber && kind !== 'string' && kind !== 'list') return undefined;
  const unit = kind === 'list' ? 'Items' : 'Length';
  const [min, max] = isNumber ? ['minimum', 'maximum'] : [`min${unit}`, `max${unit}`];
  if (name === 'min' || name === 'gte') return { [min]: bound };
  if (name === 'max' || name === 'lte') return { [max]: bound };
  if (name === 'len') return { [min]: bound, [max]: bound };
  if (name === 'gt') return isNumber ? { exclusiveMinimum: bound } : { [min]: bound + 1 };
  if (name === 'lt') return isNumber ? { exclusiveMaximum: bound } : { [max]: bound - 1 };
  return undefined;
}
