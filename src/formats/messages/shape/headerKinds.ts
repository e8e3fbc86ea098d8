/** Classifies the headers that frameworks add to a message. */
import { isErrorHeader } from '../deadLetters/deadLetter.ts';

/** W3C Trace Context, B3, Jaeger, Datadog, AWS X-Ray and Sentry. */
const tracingHeaders =
  /^(?:traceparent|tracestate|baggage|b3|x-b3-.+|uber-trace-id|x-datadog-.+|x-amzn-trace-id|sentry-trace)$/i;

/** The headers in which Confluent's and Apicurio's serializers can identify the schema. */
const schemaHeaders = /^(?:__(?:key|value)_schema_id|apicurio\.(?:key|value)\..+)$/;

export function isTracingHeader(name: string): boolean {
  return tracingHeaders.test(name);
}

export function isSchemaHeader(name: string): boolean {
  return schemaHeaders.test(name);
}

/** Returns true for a header that a valid message can lack, even if all other messages have it. */
export function isIncidentalHeader(name: string): boolean {
  return isTracingHeader(name) || isSchemaHeader(name) || isErrorHeader(name);
}
