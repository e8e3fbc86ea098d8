/** The JSON form of the types of the JDK, Kotlin and common libraries, by their simple names. */
import type { PayloadType, StringFormat } from '../payloadType.ts';

const text = (format?: StringFormat): PayloadType => ({ kind: 'string', format });
/** A string with a syntax that has no format. A sample uses the example. */
const textLike = (example: string): PayloadType => ({
  kind: 'union',
  options: [{ kind: 'enum', values: [example] }, text()],
});

const scalars: readonly (readonly [RegExp, PayloadType])[] = [
  [/^(?:String|CharSequence|StringBuilder)$/, text()],
  [/^[bB]yte$/, { kind: 'integer', maximum: 127 }],
  [/^UByte$/, { kind: 'integer', maximum: 255 }],
  [/^[sS]hort$/, { kind: 'integer', maximum: 32_767 }],
  [/^UShort$/, { kind: 'integer', maximum: 65_535 }],
  [/^(?:int|long|U?(?:Int|Long)|(?:Big|Atomic)?Integer|AtomicLong|Year)$/, { kind: 'integer' }],
  [/^(?:double|float|Double|Float|BigDecimal|Number)$/, { kind: 'number' }],
  [/^(?:boolean|Boolean|AtomicBoolean)$/, { kind: 'boolean' }],
  [/^(?:char|Char|Character)$/, textLike('A')],
  [/^Currency$/, textLike('EUR')],
  [/^Locale$/, textLike('en')],
  [/^(?:ZoneId|TimeZone)$/, textLike('UTC')],
  [/^(?:UUID|Uuid)$/, text('uuid')],
  [/^UR[IL]$/, text('uri')],
  [/^(?:Instant|OffsetDateTime|ZonedDateTime|Date|Timestamp|Calendar|DateTime)$/, text('date-time')],
  [/^LocalDateTime$/, text('local-date-time')],
  [/^LocalDate$/, text('date')],
  [/^(?:LocalTime|Time)$/, text('local-time')],
  [/^YearMonth$/, { kind: 'formattedTime', pattern: 'yyyy-MM' }],
  [/^Duration$/, text('duration')],
  [/^(?:ByteArray|ByteBuffer|Bytes)$/, text('byte')],
  [/^(?:Object|Any|JsonNode|JsonElement|Serializable)$/, { kind: 'any' }],
  [/^(?:ObjectNode|JsonObject|JSONObject|Properties)$/, { kind: 'map', value: { kind: 'any' } }],
];

export const finalScalarPattern =
  /^(?:String|UUID|Int|Integer|int|[lL]ong|[sS]hort|[dD]ouble|[fF]loat|[bB]oolean)$/;
export const listPattern =
  /^(?:(?:Array|Linked|Mutable|Immutable)?List|(?:Hash|LinkedHash|Tree|Sorted|Enum|Mutable|Immutable)?Set|(?:Mutable)?Collection|Iterable|Queue|Deque|Array)$/;
export const mapPattern = /^(?:Hash|LinkedHash|Tree|Sorted|Enum|Concurrent(?:Hash)?|Mutable|Immutable)?Map$/;
/** Jackson 2 rejects these types unless its module for `java.time` is registered. */
export const javaTimePattern =
  /^(?:Instant|(?:Local|Offset|Zoned)(?:Date|Time|DateTime)|Duration|Year(?:Month)?)$/;
export const timePattern = /^(?:Instant|\w*Date|\w*Time|Timestamp|Calendar|YearMonth)$/;

export function findScalarType(simpleName: string): PayloadType | undefined {
  return scalars.find(([pattern]) => pattern.test(simpleName))?.[1];
}
