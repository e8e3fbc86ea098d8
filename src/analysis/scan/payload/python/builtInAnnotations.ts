/** The types of Python's standard library and of Pydantic that have a fixed form in JSON. */
import { anyType, type Constraints, nullType, stringType } from '../dynamic/typeAlgebra.ts';
import type { PayloadType } from '../payloadType.ts';

const integer: PayloadType = { kind: 'integer' };
const number: PayloadType = { kind: 'number' };

const table: readonly (readonly [names: string, PayloadType, Constraints?])[] = [
  ['str StrictStr SecretStr constr bytes AnyStr', stringType],
  ['int StrictInt conint', integer],
  ['PositiveInt', integer, { minimum: 1 }],
  ['NonNegativeInt', integer, { minimum: 0 }],
  ['NegativeInt', integer, { maximum: -1 }],
  ['NonPositiveInt', integer, { maximum: 0 }],
  ['float StrictFloat FiniteFloat confloat', number],
  ['PositiveFloat', number, { exclusiveMinimum: 0 }],
  ['NonNegativeFloat', number, { minimum: 0 }],
  ['NegativeFloat', number, { exclusiveMaximum: 0 }],
  ['NonPositiveFloat', number, { maximum: 0 }],
  ['bool StrictBool', { kind: 'boolean' }],
  ['None', nullType],
  ['Any object JsonValue', anyType],
  ['UUID UUID4', { kind: 'string', format: 'uuid' }],
  ['EmailStr', { kind: 'string', format: 'email' }],
  ['HttpUrl AnyUrl AnyHttpUrl', { kind: 'string', format: 'uri' }],
  ['datetime AwareDatetime', { kind: 'string', format: 'date-time' }],
  ['NaiveDatetime', { kind: 'string', format: 'local-date-time' }],
  ['date', { kind: 'string', format: 'date' }],
  ['time', { kind: 'string', format: 'local-time' }],
  ['timedelta', { kind: 'string', format: 'duration' }],
  ['Base64Str Base64Bytes', { kind: 'string', format: 'byte' }],
  ['Decimal condecimal', { kind: 'union', options: [number, { kind: 'string', format: 'decimal' }] }],
];

export const builtInAnnotations = new Map(
  table.flatMap(([names, type, constraints = {}]) =>
    names.split(' ').map((name) => [name, { type, constraints }] as const),
  ),
);
