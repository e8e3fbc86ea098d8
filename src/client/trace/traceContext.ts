/** Recognises the headers that tracing libraries and messaging frameworks use to correlate messages. */

/** Each pattern captures the trace ID. The span ID changes with every step, so it is ignored. */
const contextPatterns = [
  // W3C Trace Context: version-traceId-spanId-flags
  /^[\da-f]{2}-([\da-f]{32})-[\da-f]{16}-[\da-f]{2}(?:-.*)?$/i,
  // B3 single header: traceId-spanId[-sampled[-parentSpanId]]
  /^([\da-f]{32}|[\da-f]{16})-[\da-f]{16}(?:-[01d](?:-[\da-f]{16})?)?$/i,
  // Jaeger: traceId:spanId:parentSpanId:flags
  /^([\da-f]{15,32}):[\da-f]{1,16}:[\da-f]{1,16}:[\da-f]{1,2}$/i,
  // A bare trace ID, as in the header X-B3-TraceId
  /^([\da-f]{32}|[\da-f]{16})$/i,
];

const correlationName = /(?:correlation|causation|conversation|request|trace|transaction|saga)id$/;

/**
 * Returns the trace ID in lower case, or undefined if the text is not a trace context. A 64-bit ID is
 * returned without the zeros that pad it to 128 bits.
 */
export function parseTraceId(text: string): string | undefined {
  if (text.length < 16) return undefined;
  for (const pattern of contextPatterns) {
    const id = pattern.exec(text)?.[1];
    if (id !== undefined) return id.toLowerCase().replace(/^0{16}(?=.{16})/, '');
  }
  return undefined;
}

/** @param name in lower case and without separators, such as `xcorrelationid` */
export function isCorrelationName(name: string): boolean {
  return correlationName.test(name);
}
